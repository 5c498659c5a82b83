/** The sheet for sharing. */
export const sharing = {
  'share.note.dropped': 'Its receiver must first drop the same file on the page. For a link that opens by itself, put the file on a web server.',
  'share.note.lesson': 'The link opens this step of the lesson. It does not contain your answers.',
  'share.note':
    'The link holds this branch: how it started, and every action in it. Anyone who opens it sees the same run, event by event.',
  'share.link': 'Link to this session',
  'share.at': 'Open at {time}',
  'share.too-late': 'It opens at the start: a link can name a moment in the first 24 hours only.',
  'share.copy': 'Copy link',
  'share.copied': 'Copied: {count, plural, one {{shown} character} other {{shown} characters}}.',
  'share.by-hand': 'Select the link and copy it by hand.',
  'share.tools': 'For other tools',
  'share.too-long': 'This run is too long for a link, which has at most {most} characters. Pass it on as a file.',
  'share.file': 'A file',
  'share.file-note': 'The file has the whole run with all its branches. It is a scenario that you can edit, and that kvraft-lab plays.',
  'share.download': 'Save as a file',
  'share.open': 'Open a file…',
  'share.not-saved': 'This run cannot be saved, because the file would not open.',
  'share.trace-note':
    'Every event so far: a trace for a TLA+ specification, in the words of etcd-io/raft’s trace validation, and a log with vector clocks for ShiViz.',
  'share.etcd': 'Trace (etcd)',
  'share.shiviz': 'Log (ShiViz)',
  'share.writing': 'Writing …',
  'share.downloaded': 'Saved as {name}.',
} as const;
