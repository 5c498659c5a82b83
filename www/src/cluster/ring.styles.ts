import { css } from 'lit';

export const ringStyles = css`
  :host {
    display: block;
    position: relative;
    min-height: 0;
    overflow: hidden;
    /* One finger draws walls; two fingers still zoom. */
    touch-action: pinch-zoom;
    -webkit-touch-callout: none;
    -webkit-user-select: none;
    user-select: none;
  }
  svg,
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    display: block;
  }
  /* Printing changes the size without an update. */
  @media print {
    svg {
      width: 100% !important;
      height: 100% !important;
    }
  }
  canvas {
    color: var(--ink);
  }
  /* Exactly the size of its bitmap. Stretching it by a pixel would blur it, and take 2 ms a frame without a GPU. */
  @supports (width: round(100%, 1px)) {
    canvas {
      width: round(100%, var(--device-pixel, 1px));
      height: round(100%, var(--device-pixel, 1px));
    }
  }
  .probe {
    display: none;
  }
  /* Moving things are either on the canvas or in the SVG, never in both. */
  canvas:not(.moving) {
    visibility: hidden;
  }
  .moving :is(.track, .arc) {
    visibility: hidden;
  }
  .untimed :is(.track, .arc) {
    display: none;
  }
  .over {
    cursor: pointer;
  }
  text {
    font-family: var(--font);
    text-anchor: middle;
    fill: var(--ink);
    -webkit-user-select: none;
    user-select: none;
    pointer-events: none;
  }
  .link {
    stroke: var(--hatch);
    stroke-width: 1.25;
  }
  .asking {
    fill: none;
    stroke: var(--faint);
    stroke-width: 1.5;
    stroke-dasharray: 1 6;
    stroke-linecap: round;
  }

  .link-hit {
    stroke: transparent;
    stroke-width: 16;
    cursor: pointer;
  }
  .link-hit:hover {
    stroke: var(--tint);
  }
  .link-hit:focus {
    outline: none;
  }
  .link-hit:focus-visible {
    stroke: var(--ink);
    stroke-width: 4;
  }
  .stroke.loop {
    fill: var(--ink);
    fill-opacity: 0.07;
    stroke-width: 4;
  }
  .carried {
    pointer-events: none;
    opacity: 0.85;
  }
  .carried circle {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 2;
    stroke-dasharray: 4 4;
  }
  .stroke {
    fill: none;
    stroke: var(--ink);
    stroke-width: 5;
    stroke-linecap: round;
    stroke-linejoin: round;
    pointer-events: none;
  }
  .wall-tip {
    left: 12px;
    top: 4px;
  }

  /* Walls and broken links are facts about the network, not violations: so they are black, not red. */
  .wall-gap {
    fill: none;
    stroke: var(--paper);
  }
  .bridge,
  .wall {
    fill: none;
    stroke: var(--ink);
  }
  .handle {
    fill: var(--ink);
  }
  .broken {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 2 5;
  }
  .broken-mark {
    stroke: var(--ink);
    stroke-width: 2.25;
    stroke-linecap: round;
    fill: none;
  }

  [role='button'] {
    cursor: pointer;
    outline: none;
  }
  .hit {
    fill: transparent;
  }
  .body {
    fill: var(--surface);
    stroke: var(--hue);
    stroke-width: 2.5;
  }
  .track {
    fill: none;
    stroke: var(--line);
    stroke-width: 4;
  }
  .arc {
    fill: none;
    stroke: var(--muted);
    stroke-width: 4;
  }
  .focus-ring {
    fill: none;
    stroke: none;
  }
  @media (hover: hover) {
    [role='button']:hover:not(:focus-visible) .focus-ring:not(.halo ~ *) {
      stroke: var(--faint);
      stroke-width: 1.5;
    }
  }
  :focus-visible .focus-ring {
    stroke: var(--ink);
    stroke-width: 2.5;
    stroke-dasharray: none;
  }
  .name {
    font-size: calc(16px * var(--scale, 1));
    font-weight: 650;
  }
  .term {
    font-size: max(11px, 11.5px * var(--scale, 1));
    font-weight: 500;
    fill: var(--hue);
  }
  .roomy .name {
    font-size: calc(15px * var(--scale));
  }
  .roomy .term {
    font-size: max(10px, 10.5px * var(--scale));
  }
  .little :is(.name, .term) {
    font-size: 11px;
  }
  .signs,
  .dial,
  [data-cut],
  .hint {
    pointer-events: none;
  }
  .word,
  :is(.server, .signs)[data-hue='-1'] .term {
    fill: var(--muted);
  }
  .signs.leads :is(.term, .word) {
    fill: var(--on-term);
  }
  .role,
  .client-text {
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 5px;
    stroke-linejoin: round;
  }
  .role {
    font-size: calc(12px * var(--scale, 1));
    font-weight: 600;
  }
  .client-text {
    fill: var(--muted);
  }
  .star {
    fill: var(--hue);
    stroke: var(--paper);
    stroke-width: 3;
    paint-order: stroke;
  }
  [data-role='leader'][data-status='up'] :is(.body, .role) {
    fill: var(--hue);
  }
  [data-role='leader'][data-status='up'] .name,
  [data-role='leader'][data-status='up'] .term {
    fill: var(--on-term);
  }
  [data-role='leader'] .arc {
    stroke: var(--hue);
    opacity: 0.25;
  }
  [data-role='candidate'] .body {
    stroke-dasharray: 5 4;
    stroke-width: 3;
  }
  [data-role='candidate'] .arc {
    stroke: var(--hue);
  }
  .inner {
    fill: none;
    stroke: var(--hue);
    stroke-width: 1.25;
  }
  [data-standing='learner'] .body {
    stroke-width: 1.5;
  }
  [data-standing='outside'] .body {
    stroke: var(--faint);
    stroke-width: 1.25;
    stroke-dasharray: 1 4;
    stroke-linecap: round;
  }
  [data-standing='outside'] :is(.name, .term, .role) {
    fill: var(--muted);
  }
  .badge rect {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 1.25;
  }
  .badge text {
    font-size: 11px;
    font-weight: 600;
  }
  .badge path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  [data-status='crashed'] .body {
    stroke: var(--faint);
    stroke-dasharray: none;
    stroke-width: 1.5;
    fill: light-dark(#2b3038, #050608);
  }
  .server[data-status='crashed'] :is(.name, .term),
  .signs.crashed :is(.term, .word) {
    fill: #c3c9d1;
  }
  [data-status='crashed'] .role {
    fill: var(--muted);
  }
  .accused {
    fill: none;
    stroke: var(--broken);
    stroke-width: 5;
  }
  .down-mark circle {
    fill: var(--ink);
    stroke: var(--paper);
    stroke-width: 3;
  }
  .cross-out {
    stroke: var(--on-ink);
    stroke-width: 2.5;
    stroke-linecap: round;
  }
  .pause-mark {
    fill: var(--ink);
    stroke: var(--surface);
    stroke-width: 3;
    paint-order: stroke;
  }
  [data-status='paused'] :is(.body, .arc) {
    opacity: 0.55;
  }
  .vote {
    stroke: var(--hue);
    stroke-width: 1.75;
    fill: var(--surface);
  }
  .vote.have {
    fill: var(--hue);
  }
  .vote.travelling {
    fill: color-mix(in oklab, var(--hue) 35%, var(--surface));
  }
  .vote.none {
    stroke: var(--faint);
    stroke-width: 1.25;
  }
  .disk {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .disk-count {
    font-size: 11px;
    font-weight: 600;
  }
  .client-body {
    fill: var(--surface);
    stroke: var(--faint);
    stroke-width: 1.5;
  }
  .client.waiting .client-body {
    stroke: var(--ink);
    stroke-width: 2;
  }
  .client-name {
    font-weight: 600;
  }
  .client.waiting .client-text {
    fill: var(--ink);
  }
  .client-text.start {
    text-anchor: start;
  }
  .client-text.end {
    text-anchor: end;
  }

  /* Dashed is not committed, and solid is committed: in a server and on a message. */
  .chip[data-hue='-1'] {
    --hue: var(--muted);
  }
  .chip text,
  .message text.value {
    font-weight: 700;
    fill: var(--hue);
  }
  .message text.value {
    font-size: 12.5px;
  }
  .logged rect,
  .message .open.parcel {
    fill: color-mix(in oklab, var(--hue) 8%, var(--surface));
    stroke: var(--hue);
    stroke-width: 1.75;
    stroke-dasharray: 4 3;
  }
  .chip:is(.stored, .covered, .safe) rect,
  .message.safe .open.parcel {
    fill: var(--hue);
    stroke: var(--surface);
    stroke-width: 1.75;
    stroke-dasharray: none;
  }
  .chip:is(.stored, .covered, .safe) text,
  .message.safe text.value {
    fill: var(--on-term);
  }

  .ground,
  .face {
    fill: var(--paper);
  }
  .dial path {
    fill: none;
    stroke: var(--hatch);
  }
  .dial .coming {
    stroke: color-mix(in oklab, var(--hue) 40%, var(--paper));
  }
  .dial .counted {
    stroke: var(--hue);
  }
  .count {
    font-weight: 700;
  }
  .committed .face {
    fill: color-mix(in oklab, var(--hue) 14%, var(--paper));
  }
  .committed .word {
    fill: var(--ink);
  }
  .wave {
    fill: none;
    stroke: var(--hue);
    stroke-width: 2;
    opacity: 0;
  }

  /* The marks of a lesson. */
  .halo {
    fill: transparent;
  }
  .halo.lit,
  [role='button']:hover .halo {
    fill: var(--tint);
  }
  .halo.lit ~ :is(.body, .client-body) {
    --surface: var(--tint);
  }
  /* The timer is on the canvas below it. */
  .moving .halo.lit {
    fill-opacity: 0.4;
  }
  :host([dims]) :is(.server, .client):not(:has(.halo.lit)) {
    opacity: 0.45;
  }
  .halo.offer {
    stroke: var(--faint);
    stroke-width: 2;
    stroke-dasharray: 1 5;
    stroke-linecap: round;
  }
  .wrong {
    stroke: var(--ink);
    stroke-width: 3;
    stroke-linecap: round;
  }
  .tag {
    fill: var(--ink);
  }
  .tag text {
    font-size: 12px;
    font-weight: 600;
    fill: var(--on-ink);
  }
  .tag path {
    stroke: var(--on-ink);
    stroke-width: 2.25;
    fill: none;
  }

  .hint {
    fill: none;
    stroke: var(--faint);
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-dasharray: 0 9;
    opacity: 0;
  }
  .scissors {
    stroke: var(--ink);
    stroke-dasharray: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    /* Only at a pace at which single messages are shown. */
    :host(:not([racing])) .arrived {
      animation: apply 0.46s cubic-bezier(0.3, 1.4, 0.5, 1);
    }
    :host(:not([racing])) .wave {
      animation: wave 1.1s ease-out;
    }
    :host(:not([racing])) .body {
      transition: fill 0.4s;
    }
    .hint {
      animation: draw 3.6s 0.8s ease-in-out;
    }
  }
  @keyframes apply {
    from {
      translate: 0 3.3em;
    }
  }
  @keyframes wave {
    from {
      opacity: 0.8;
    }
    to {
      scale: 3;
    }
  }
  @keyframes draw {
    8%, 85% {
      opacity: 1;
    }
    85%, to {
      offset-distance: 100%;
    }
  }

  /* Flows, which replace messages at high speed. */
  .flow {
    pointer-events: none;
  }
  .flow .stream {
    fill: none;
    stroke: var(--hue);
    opacity: 0.6;
  }
  .flow .head {
    fill: var(--hue);
  }
  .flow .loss {
    display: none;
    stroke: var(--ink);
    stroke-width: 2.25;
    stroke-linecap: round;
  }
  .flow.idle :is(.stream, .head) {
    opacity: 0.3;
  }
  .flow.lossy .loss {
    display: block;
  }
  .flow[data-hue='-1'] {
    --hue: var(--ink);
  }

  .message {
    cursor: pointer;
  }
  .message .solid {
    fill: var(--hue);
    stroke: var(--surface);
    stroke-width: 1.5;
  }
  .message .open {
    fill: var(--surface);
    stroke: var(--hue);
    stroke-width: 2.25;
  }
  .message .quiet {
    opacity: 0.75;
  }
  .message .open.quiet {
    stroke-width: 1.75;
  }
  .message .strap {
    fill: none;
    stroke: var(--on-term);
    stroke-width: 2;
  }
  .message .sign {
    fill: none;
    stroke: var(--hue);
    stroke-width: 2.25;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .message text {
    font-size: 11px;
    font-weight: 700;
    fill: var(--on-term);
  }
  .message text.off {
    fill: var(--hue);
  }
  .names {
    pointer-events: none;
  }
  .what {
    display: none;
    text-anchor: start;
    font-size: 11px;
    font-weight: 500;
    fill: var(--ink);
    paint-order: stroke;
    stroke: var(--paper);
    stroke-width: 4px;
    stroke-linejoin: round;
  }
  :is(:host([names]) .names, .still .names).named .what:not(.covers) {
    display: block;
  }
  .messages.little :is(text, .pointer) {
    display: none;
  }
  .message .pre {
    stroke-dasharray: 3.5 2.8;
  }
  .message[data-hue='-1'] {
    --hue: var(--ink);
  }
  .message .pointer {
    display: none;
    fill: none;
    stroke: var(--hue);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .still .message .pointer {
    display: block;
  }
  .message .cross {
    display: none;
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .message.dying :is(.solid, .open, text, .sign, .strap, .pointer) {
    display: none;
  }
  .message.dying .cross {
    display: block;
  }
  .message.duplicate :is(.solid, .open) {
    opacity: 0.6;
  }
  .message.held .hit {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
    stroke-dasharray: 2 2;
  }
  .message:is(:hover, .selected) .hit {
    fill: var(--tint);
    stroke: var(--ink);
    stroke-width: 1;
  }

  .tip {
    position: absolute;
    z-index: 2;
    left: 0;
    top: 0;
    max-width: min(300px, 90%);
    padding: 4px 10px;
    border-radius: var(--round-2);
    background: var(--ink);
    color: var(--on-ink);
    font-size: var(--size-1);
    pointer-events: none;
  }
  .menu {
    inset: 0 auto auto 0;
    display: grid;
    min-width: 168px;
    /* With the default, fit-content, WebKit stretches a grid to the window's height. */
    height: auto;
    max-height: calc(100dvh - 16px);
    margin: 0;
    padding: var(--gap-1);
    color: inherit;
    border: 1px solid var(--line);
    border-radius: var(--round-3);
    background: var(--raised);
    box-shadow: 0 8px 28px var(--shadow);
  }
  .menu button {
    justify-content: flex-start;
    border: 0;
    background: none;
    border-radius: var(--round-2);
  }
  .menu .line {
    max-width: 24ch;
    margin-inline-start: auto;
    padding-inline-start: 16px;
    overflow: hidden;
    text-overflow: ellipsis;
    font-family: var(--mono);
    font-size: var(--size-1);
    color: var(--muted);
  }
  /* On a phone, a server's menu fits below the cluster only in two columns. */
  @media (max-width: 639px) {
    .menu.of-server {
      grid-template-columns: auto auto;
      max-width: calc(100vw - 16px);
    }
    .of-server button {
      flex-direction: column;
      justify-content: center;
      align-items: start;
      gap: 0;
      line-height: 1.2;
      text-align: start;
      white-space: normal;
    }
    .of-server .line {
      margin: 0;
      padding: 0;
    }
  }
  @media (forced-colors: active) {
    .body,
    .halo.lit,
    .client-body {
      stroke: CanvasText;
    }
  }
  .server.unsure .body {
    stroke-width: 1;
    stroke-dasharray: 1 3;
  }
`;
