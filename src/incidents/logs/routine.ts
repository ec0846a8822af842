/** What a healthy cluster logs. The ways to fail cannot be listed, so any other line may matter. */

import { BOOKKEEPING, ROUTINE } from './importance';
import type { LogLine } from './parse';
import { statementIn } from './wordings';

const NOTHING_TO_DO = /\b(?:ALREADY_ENABLED|NOT_ENABLED|ZONE_ALREADY_SET)\b/;
const PROGRESS_METER = /% Total +% Received|Dload +Upload|--:--:--/;
const EMPTY_OUTPUT = /(?:std(?:err|out):?|error output) \[(?:\s|\\n)*\]/;
/** A verbose fence agent tells what it runs, and the exit status. The fencer passes all of that on as warnings. */
const AGENT_CHATTER =
  /fence_\w+\[\d+\] (?:stderr:|error output) \[ (?:[\d-]+ [\d:,]+ )?(?:INFO:|(?:DEBUG:(?:root:)? ?)?0 )/;

/** Logged as errors or warnings, though nothing is wrong. */
export const NOISE = new RegExp(
  [NOTHING_TO_DO, PROGRESS_METER, EMPTY_OUTPUT, AGENT_CHATTER].map(({ source }) => source).join('|'),
);

const HEALTHY = [
  ROUTINE,
  BOOKKEEPING,
  NOISE,
  /Service engine (?:un)?loaded|Sync (?:members|joined|left)|server name: |withdrawing server|Using quorum provider|built-in features/,
  /Resetting MTU|pmtud: (?:Global|PMTUD link change|MTU manually)|Configur(?:ing|ed) link|Initializing trans|totemknet init|crypto_\w+\.so/,
  /Additional +logging|Starting Pacemaker|successfully (?:started|connected)|Connecting to|OCF resource agent search|Stopping pacemaker-/,
  /Setting [^:]+: \(unset\) ->|Recorded (?:new|local)|Purged \d|Removing all \S+ attributes|attribute writer|Added '\S+' to|state is now member/,
  /^\S+ \S+ \(call \d+(?:, PID \d+)?\) exited with status 0 \(execution time /,
  /executing - rsc:|finished - rsc:.* exit-code:0 |does not have watchdog fencing|Requesting that \S+ perform|Performing key=|is now up|Changed active dir|Current ping state|Forwarding cib_|^\+{1,2} |^(?:Started|New|Removed) [Ss]ession/,
];

export const isUnusual = (line: LogLine): boolean =>
  !line.isUnstamped && !statementIn(line) && !HEALTHY.some((pattern) => pattern.test(line.text));
