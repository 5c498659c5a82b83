/** The panels that the calm screen opens on demand. */
import '../panels/events.ts';
import '../panels/inspector.ts';
import '../panels/judges.ts';
import '../panels/logs.ts';
