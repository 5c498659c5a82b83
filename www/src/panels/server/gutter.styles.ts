import { css } from 'lit';

/** The Clerks and the messages at the left of the rows. A dashed line is a message that is under way. */
export const gutterStyles = css`
  .gutter {
    --level: calc(50% - 2px);
    --bus: min(22px, var(--gutter) - 4px);
    position: relative;
    grid-area: 1 / 1;
  }
  /* An open row has its log below KVServer. */
  .gutter.of-open {
    --level: calc(var(--above) + var(--row) / 2 + 2px);
  }
  .wires {
    color: var(--hue);
  }
  .wires > * {
    position: absolute;
  }
  .wires :is(.up, .down) {
    display: none;
    right: var(--bus);
    border-left: 2px dashed;
  }
  .gutter.up .up {
    display: block;
    top: 0;
    height: var(--level);
  }
  .gutter.down .down {
    display: block;
    top: var(--level);
    bottom: 0;
  }
  .wire {
    border-top: 2px dashed;
  }
  .wires .wire {
    top: calc(var(--level) - 1px);
    right: 1px;
    width: var(--bus);
  }
  .wire.unknown {
    visibility: hidden;
  }
  .wire.arrived {
    border-top-style: solid;
  }
  .wire:is(.forth, .back)::after {
    content: '';
    position: absolute;
    top: -6px;
    right: -1px;
    width: 9px;
    height: 10px;
    background: currentcolor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .wire.back::after {
    right: auto;
    left: 0;
    clip-path: polygon(100% 0, 100% 100%, 0 50%);
  }
  .wire.doomed::after {
    content: '✕';
    top: -0.8em;
    width: auto;
    height: auto;
    background: none;
    color: var(--ink);
    font: 700 1em / 1.45 var(--font);
    clip-path: none;
  }
  .chip,
  .rpc {
    top: var(--level);
    right: calc(var(--bus) + 10px);
    translate: 0 -50%;
    white-space: nowrap;
  }
  .chip {
    max-width: 9em;
    padding: 0 0.5em;
    overflow: hidden;
    border: 1.5px dashed;
    border-radius: var(--round-2);
    background: var(--surface);
    font-weight: 650;
    text-overflow: ellipsis;
  }
  .chip.response {
    border: 1px solid;
    border-radius: var(--round-pill);
    font-weight: 400;
  }
  .has-clerk:not(.of-open) :is(.chip, .rpc) {
    display: none;
  }
  .asks {
    display: flex;
    align-items: start;
    margin-bottom: 4px;
  }
  .clerk {
    padding: 0.2em 0.6em;
    border: 1px solid var(--hatch);
    border-radius: var(--round-2);
    background: var(--raised);
    line-height: 1.25;
  }
  .asks .clerk {
    flex: none;
    width: calc(var(--gutter) - 46px);
  }
  /* Beside a closed row there is room for two lines. */
  .gutter:not(.of-open) .clerk {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.5em;
    font-size: var(--size-1);
  }
  .clerk > p:not(.clerk-tag) {
    max-width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .clerk-tag {
    flex-basis: 100%;
    overflow-wrap: anywhere;
  }
  .clerk.lit {
    border-color: var(--ink);
    outline: 1.5px solid var(--ink);
    outline-offset: -1px;
    background: var(--tint);
  }
  .calls {
    display: grid;
    flex: 1;
    gap: 1em;
    padding: 1em 1px 0 2px;
  }
  .calls .wire {
    position: relative;
  }
  .clerk-lines .clerk {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.8em;
    margin-bottom: 4px;
  }
  .clerk-lines .clerk > p:nth-child(2) {
    max-width: 40%;
  }
`;
