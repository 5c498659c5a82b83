/** Renders Markdown as templates. Nothing in it is interpreted as HTML. */
import { html, nothing, type TemplateResult } from 'lit';
import { marked, type Token, type Tokens } from 'marked';

/** Renders a piece of plain text. */
export type Plain = (text: string, isBold?: boolean) => unknown;

/** Supports the Markdown that lessons use; everything else is shown as its source text. */
export function markdown(tokens: readonly Token[], plain: Plain = String): readonly unknown[] {
  return tokens.map((token) => one(token, plain));
}

/** One line of Markdown. */
export function inline(text: string, plain?: Plain): readonly unknown[] {
  return markdown(marked.Lexer.lexInline(text), plain);
}

function one(token: Token, plain: Plain): unknown {
  const inner = (): readonly unknown[] => markdown((token as Tokens.Generic).tokens ?? [], token.type === 'link' ? String : plain);
  switch (token.type) {
    case 'space':
      return nothing;
    case 'paragraph':
      return html`<p>${inner()}</p>`;
    case 'heading':
      return html`<h3>${inner()}</h3>`;
    case 'strong':
      return html`<strong>${markdown((token as Tokens.Strong).tokens, (text) => plain(text, true))}</strong>`;
    case 'em':
      return html`<em>${inner()}</em>`;
    case 'br':
      return html`<br />`;
    case 'code':
      return html`<pre><code>${(token as Tokens.Code).text}</code></pre>`;
    case 'codespan':
      return codeSpan((token as Tokens.Codespan).text);
    case 'list': {
      const { ordered, items } = token as Tokens.List;
      const list = items.map((item) => html`<li>${markdown(item.tokens, plain)}</li>`);
      return ordered ? html`<ol>${list}</ol>` : html`<ul>${list}</ul>`;
    }
    case 'link':
      return html`<a href=${safe((token as Tokens.Link).href)}>${inner()}</a>`;
    case 'text':
    case 'escape':
      return (token as Tokens.Text).tokens === undefined ? plain((token as Tokens.Text).text) : html`${inner()}`;
    default:
      return token.raw;
  }
}

/** Links may lead only to this page or to an https address. */
function safe(href: string): string {
  return /^(\?|#|https:\/\/)/.test(href) ? href : '#';
}

/** A line must not break after the dash of an option. */
function codeSpan(text: string): TemplateResult {
  return html`<code class=${/^-\S{1,16}$/.test(text) ? 'option' : ''}>${text}</code>`;
}
