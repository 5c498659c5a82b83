import { css } from 'lit';

/** On paper and on slides: the figure with its caption, without controls. */
export const printStyles = css`
  .figure-caption {
    display: none;
  }
  @media print {
    :host {
      display: block;
      min-height: 0;
      padding: 0;
      background: none;
      color-scheme: light !important;
      --paper: #fff;
      --surface: #fff;
      print-color-adjust: exact;
      -webkit-print-color-adjust: exact;
    }
    header:not(.of-steps),
    header > button,
    kvraft-headline,
    kvraft-store-form,
    .notice,
    .scene > :not(.picture),
    .past,
    .corner,
    .tabs,
    .head button,
    .guide,
    .side,
    .dock:not(:has(#space-time, #history)),
    .time,
    .pane:not(#logs, #space-time, #history) {
      display: none !important;
    }
    main .switched .work {
      flex: none;
      height: 100mm;
    }
    main .switched .work:has(#space-time, #history) {
      height: 165mm;
    }
    main .switched .middle {
      --cluster: 43%;
      overflow: visible;
    }
    main .switched #logs {
      flex-grow: 1;
    }
    .scene,
    .pane {
      break-inside: avoid;
    }
    .figure-caption {
      display: block;
      padding-top: 3mm;
      font-size: var(--size-3);
    }
    .figure-caption span {
      display: block;
      color: var(--muted);
      font-size: var(--size-2);
    }
  }
`;
