/** The panels around the cluster. They are fetched after the cluster has been drawn. */
import '../panels/console.ts';
import '../panels/events.ts';
import '../panels/inspector.ts';
import '../panels/judges.ts';
import '../panels/logs.ts';
import './calm/digest.ts';
