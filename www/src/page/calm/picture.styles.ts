import { css } from 'lit';

/** Added to the styles of the ring on the calm screen. */
export const pictureStyles = css`
  .link {
    stroke: var(--hatch);
  }
  .asking {
    fill: none;
    stroke: var(--faint);
    stroke-width: 1.5;
    stroke-dasharray: 1 6;
    stroke-linecap: round;
  }
  .role, .log, .client-text, .wall-gap, .star {
    stroke: var(--paper);
  }
  .wall {
    stroke-width: 5;
    stroke-dasharray: none;
    stroke-linecap: round;
  }
  .roomy .name {
    font-size: calc(15px * var(--scale));
  }
  .roomy .term {
    font-size: calc(10.5px * var(--scale));
  }
  [data-role='leader'][data-status='up'] .role {
    fill: var(--hue);
  }
  [data-role='leader'] .arc {
    opacity: 0.25;
  }
  .roomy[data-status='crashed'] .body {
    fill: light-dark(#2b3038, #050608);
  }
  .roomy[data-status='crashed'] :is(.name, .term), .values .down .word {
    fill: #c3c9d1;
    stroke: none;
  }
  .values, .dial {
    pointer-events: none;
  }
  .word {
    fill: var(--muted);
  }
  .leads .word {
    fill: var(--on-term);
  }
  .accused {
    fill: none;
    stroke: var(--broken);
    stroke-width: 5;
  }
  .chip[data-hue='-1'] {
    --hue: var(--muted);
  }
  .chip text, .message text.value {
    font-weight: 700;
    fill: var(--hue);
  }
  .message text.value {
    font-size: calc(12px * var(--scale));
  }
  .logged rect, .message .parcel {
    fill: var(--surface);
    stroke: var(--hue);
    stroke-width: 2;
    stroke-dasharray: 4 3;
  }
  .logged.safe rect {
    stroke-dasharray: none;
  }
  .stored rect {
    fill: var(--hue);
    stroke: var(--surface);
    stroke-width: 2;
  }
  .stored text {
    fill: var(--on-term);
  }
  .still .message:has(.parcel) .pointer {
    display: none;
  }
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
  .hint {
    fill: none;
    stroke: var(--faint);
    stroke-width: 5;
    stroke-linecap: round;
    stroke-dasharray: 1 2;
    opacity: 0;
  }
  .finger {
    stroke: var(--ink);
    stroke-width: 20;
    stroke-dasharray: 0 0.999 0.001 2;
  }
  @media (prefers-reduced-motion: no-preference) {
    /* Only at a pace at which single messages are shown. */
    :host(:not([racing])) .arrived {
      animation: apply 0.46s cubic-bezier(0.3, 1.4, 0.5, 1);
    }
    :host(:not([racing])) .wave {
      animation: wave 1.1s ease-out;
    }
    .roomy .body {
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
    from {
      stroke-dashoffset: 1;
    }
    8%, 85% {
      opacity: 1;
    }
    60%, to {
      stroke-dashoffset: 0;
    }
  }
`;
