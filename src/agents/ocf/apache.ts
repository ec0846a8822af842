import { recover } from '../../kernel/expected-errors';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { profileOf } from '../../machine/distribution/profile';
import { FileError, lookup, makeSymlink, readFileIfThere } from '../../machine/files';
import type { HttpResponse } from '../../network/http';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import type { HttpdConfig } from '../../servers/httpd/config';
import { cachedConfig } from '../../servers/httpd/config-cache';
import { logProblem, underRoot } from '../../servers/httpd/log';
import { startHttpd, stopHttpd } from '../../servers/httpd/server';
import { HttpdConfigError } from '../../servers/httpd/syntax';
import { LenientRegExp } from '../../text/regex/bounded-regexp';
import { agentLog, agentPrints } from './agent-log';
import { hasCommand } from './commands';
import { processIn, signalProcess } from './signals';
import { unixNow } from './state-file';
import { fetchStatusPage, type HttpClient, statusPageHangs } from './status-page';

/** Times of the agent's runs on an idle node, in ms. The first look at the status page comes some time after the start. */
const RUN_TIME = 90;
const START_TIME = 320;
/** A graceful end waits for the workers. */
const STOP_TIME = 2150;
const TERM_TIME = 10_000;
/** The agent looks again so often while the server doesn't come up. */
const RETRY = 1000;
/** The default where the distribution's own configuration is missing. */
const FALLBACK_CONFIG = '/etc/httpd/conf/httpd.conf';
const DEBIAN_CONFIG = '/etc/apache2/apache2.conf';

type Outcome = AgentResult | { again: number };

/** Where the server's files are, as the parameters and the distribution have it. */
interface Place {
  readonly binary: string;
  readonly config: string;
}

function isProgram({ machine }: AgentCall, path: string): boolean {
  const program = lookup(machine, path);
  return program?.kind === 'file' && (program.mode & 0o111) !== 0;
}

function placeOf(call: AgentCall): Place {
  const { name, config } = profileOf(call.machine).httpd;
  const { httpd } = call.parameters;
  return {
    binary: httpd && isProgram(call, httpd) ? httpd : `/usr/sbin/${name}`,
    config: call.parameters.configfile || (lookup(call.machine, config) ? config : FALLBACK_CONFIG),
  };
}

/** What isn't there; null: all that a start needs is. */
function missing(call: AgentCall): string | null {
  const { binary, config } = placeOf(call);
  if (!isProgram(call, binary)) return 'apache httpd program not found';
  return lookup(call.machine, config)?.kind === 'file' ? null : `Configuration file ${config} not found!`;
}

function definesOf({ parameters: { options = '' } }: AgentCall): string[] {
  return ['STATUS', ...[...options.matchAll(/(?<!\S)-D\s*(\S+)/g)].map(([, name = '']) => name)];
}

/** One call needs it several times. */
const configuration = weakMemoize((call: AgentCall): HttpdConfig | null => {
  return recover(HttpdConfigError, null, () => cachedConfig(call.machine, placeOf(call).config, definesOf(call)));
});

/** Only Debian's default configuration is tested before a start. A syntax error in any other ends in a timeout. */
function failsConfigTest(call: AgentCall): boolean {
  if (placeOf(call).config !== DEBIAN_CONFIG) return false;

  const config = configuration(call);
  return config === null || logProblem(call.machine, config) !== undefined;
}

/** The PID file: the configuration's own, else one by the resource's name. */
function pidFile(call: AgentCall): string {
  const config = configuration(call);
  const flavour = profileOf(call.machine).httpd;
  const usual = config === null || config.pidFile === flavour.pidFile;
  if (!usual || flavour.name === 'apache2') return config ? underRoot(config, config.pidFile) : flavour.pidFile;
  return `/var/run/${flavour.name}-${call.resource.id}.pid`;
}

function mainPid(call: AgentCall): number | undefined {
  return processIn(call.machine, pidFile(call));
}

/** Debian's configuration has no ServerRoot, so the agent doesn't find the files that it includes, such as ports.conf. */
const missesIncludes = (call: AgentCall) =>
  placeOf(call).config === DEBIAN_CONFIG &&
  !/^\s*(ServerRoot|Listen)\s/im.test(readFileIfThere(call.machine, DEBIAN_CONFIG) ?? '');

/** The page that is to be had while the server works: the configuration's status page, else its index. */
function statusUrl(call: AgentCall): string {
  const config = missesIncludes(call) ? null : configuration(call);
  const { address = '*', port = Number(call.parameters.port) || 80 } = config?.listen[0] ?? {};
  const page = config?.sections.findLast(({ handler }) => handler === 'server-status')?.path ?? '';
  return (
    call.parameters.statusurl || `http://${/^(\*|0\.0\.0\.0|::)$/.test(address) ? 'localhost' : address}:${port}${page}`
  );
}

const hasClient = (call: AgentCall) => ['wget', 'curl'].some((name) => hasCommand(call.machine, name));

function clientOf({ machine, parameters }: AgentCall): HttpClient {
  return parameters.client === 'curl' || !hasCommand(machine, 'wget') ? 'curl' : 'wget';
}

const hangs = (call: AgentCall) => statusPageHangs(call.world, call.machine, statusUrl(call), clientOf(call));

const NO_CLIENT: AgentResult = {
  rc: OCF.notInstalled,
  reason: 'could not find a http client; make sure that either wget or curl is available',
};

const MOST_REDIRECTS = 20;

/** Fetches a page as wget does: the scheme may be left out, and redirects are followed. */
function fetchPage(call: AgentCall, url: string, redirects = 0): HttpResponse | null | undefined {
  const [, secure, host, port, path = '/'] = /^(?:http(s)?:\/\/)?([^/:]+)(?::(\d+))?(\/.*)?$/.exec(url) ?? [];
  if (host === undefined) return undefined;
  const target = { host, port: Number(port ?? (secure ? 443 : 80)), path };
  const response = fetchStatusPage(call.world, call.machine, { scheme: 'http', ...target });
  const next = response?.headers.Location;
  return next && redirects < MOST_REDIRECTS ? (fetchPage(call, next, redirects + 1) ?? response) : response;
}

/** Where the parameters ask for no particular page, any answer will do. */
function statusPageWorks(call: AgentCall): boolean {
  const { statusurl, testregex } = call.parameters;
  const response = fetchPage(call, statusUrl(call));
  if (response?.status === 200 && matches(response.body, testregex || '</ *html *>')) return true;
  if (!response || statusurl || testregex) return false;
  agentLog(call, 'INFO', `Successfully retrieved http header at ${statusUrl(call).replace(/(:\d+).*/, '$1')}`);
  return true;
}

const CLASSES = { space: '\\s', blank: ' \\t', digit: '\\d', alpha: 'a-z', alnum: 'a-z\\d' };
const withoutPosixClasses = (pattern: string) =>
  pattern.replace(/\[:(\w+):\]/g, (whole, name: string) => entryOf(CLASSES, name) ?? whole);

function matches(text: string, pattern: string): boolean {
  return recover(SyntaxError, false, () => new LenientRegExp(withoutPosixClasses(pattern), 'i').test(text));
}

function logWaiting(call: AgentCall): void {
  agentLog(call, 'INFO', 'apache not running');
  agentLog(call, 'INFO', `waiting for apache ${placeOf(call).config} to come up`);
}

/** An exit reason that further lines follow. */
function giveReason(call: AgentCall, rc: number, reason: string): AgentResult {
  agentPrints(call, `ocf-exit-reason:${reason}\n`);
  return { rc, reason, output: call.scratch.stderr ?? '' };
}

function enableStatusModule(call: AgentCall): void {
  for (const file of ['status.load', 'status.conf']) {
    const link = `/etc/apache2/mods-enabled/${file}`;
    if (lookup(call.machine, link)) continue;
    recover(FileError, undefined, () =>
      makeSymlink(call.machine, `../mods-available/${file}`, link, { time: unixNow(call) }),
    );
  }
}

function begin(call: AgentCall): number {
  const { binary } = placeOf(call);
  if ((call.parameters.httpd || binary) !== binary && isProgram(call, binary))
    agentLog(call, 'INFO', `Using ${binary} as HTTPD`);
  if (call.action !== 'start') {
    if (call.action === 'stop' && missing(call) === null && mainPid(call) !== undefined) return STOP_TIME;
    return RUN_TIME;
  }
  if (missing(call) !== null) return RUN_TIME;
  if (placeOf(call).config === DEBIAN_CONFIG) enableStatusModule(call);
  const running = mainPid(call);
  if (running !== undefined) {
    agentLog(call, 'INFO', `apache already running (pid ${running})`);
    call.scratch.wasRunning = 'yes';
    return RUN_TIME;
  }
  if (failsConfigTest(call)) return RUN_TIME;
  launch(call);
  logWaiting(call);
  return START_TIME;
}

function launch(call: AgentCall): void {
  const { binary, config } = placeOf(call);
  const own = pidFile(call);
  const extra = configuration(call)?.pidFile === own ? '' : ` -c PidFile ${own}`;
  const options = call.parameters.options ? ` ${call.parameters.options}` : '';
  const command = `${binary} -DSTATUS -f ${config}${options}${extra}`;
  const begun = startHttpd(call.world, call.machine, {
    command,
    config,
    defines: definesOf(call),
    unit: null,
    unconfined: call.log !== undefined,
    pidFile: own,
  });
  const text = begun.kind === 'failed' ? begun.text : begun.warning;
  const shown = text.trim().replace(/\s*\n\s*/g, ' ');
  if (shown !== '') agentLog(call, begun.kind === 'failed' ? 'ERROR' : 'INFO', `${shown} `);
}

function start(call: AgentCall): Outcome {
  if (call.scratch.wasRunning) return { rc: OCF.ok };
  if (mainPid(call) === undefined) {
    if (failsConfigTest(call)) return { rc: OCF.notConfigured };
    logWaiting(call);
    return { again: RETRY };
  }
  if (!hasClient(call)) return NO_CLIENT;
  if (hangs(call)) return { again: RETRY };
  if (statusPageWorks(call)) return { rc: OCF.ok };
  const failure = giveReason(call, OCF.error, 'Failed to access httpd status page.');
  // A server whose status page can't be had is ended again.
  stop(call);
  return failure;
}

/** Whether a process is a server's main process, and reacts to signals. */
function isServing({ machine }: AgentCall, pid: number): boolean {
  const process = machine.processes[pid];
  return process?.daemon?.kind === 'httpd' && process.daemon.role === 'main' && process.state !== 'T';
}

/** What is left of a server whose main process was killed, or whose PID file is gone. */
function orphans(call: AgentCall): number[] {
  const { binary, config } = placeOf(call);
  const { processes } = call.machine;
  return Object.values(processes).flatMap(({ pid, command }) =>
    command.startsWith(binary) && command.includes(config) ? [pid] : [],
  );
}

/** Workers without a main process only listen to the last of these. */
const SIGNALS = ['TERM', 'HUP', 'KILL'];

function endOrphans(call: AgentCall): Outcome {
  const left = orphans(call);
  const signal = SIGNALS[Number(call.scratch.signals ?? 0)];
  if (left.length === 0 || signal === undefined) return { rc: OCF.ok };
  call.scratch.signals = String(Number(call.scratch.signals ?? 0) + 1);
  for (const pid of left) {
    if (signal === 'KILL' || (signal === 'TERM' && isServing(call, pid))) signalProcess(call, pid, signal);
  }
  agentLog(call, 'INFO', `signal SIG${signal} sent to apache children`);
  return { again: RETRY };
}

/** Where the graceful stop has had no effect for half of the action's time, SIGTERM follows, and then SIGKILL. */
function escalate(call: AgentCall, pid: number): Outcome {
  const { world, scratch, parameters } = call;
  const graceful = Number(parameters.CRM_meta_timeout ?? 20_000) / 2;
  const overdue = world.now - Number(scratch.stoppingSince) - graceful;
  if (overdue < 0) return { again: RETRY };

  if (!scratch.isKilling) agentLog(call, 'INFO', `Killing apache PID ${pid}`);
  scratch.isKilling = 'yes';
  signalProcess(call, pid, overdue < TERM_TIME ? 'TERM' : 'KILL');
  return { again: RETRY };
}

function stop(call: AgentCall): Outcome {
  const { scratch } = call;
  const running = mainPid(call);
  if (running === undefined) {
    if (scratch.signals === undefined)
      agentLog(call, 'INFO', scratch.stoppingSince ? 'apache stopped.' : 'apache is not running.');
    return endOrphans(call);
  }

  if (!scratch.stoppingSince) agentLog(call, 'INFO', `Attempting graceful stop of apache PID ${running}`);
  scratch.stoppingSince ??= String(call.world.now);
  if (!isServing(call, running)) return escalate(call, running);

  stopHttpd(call.world, call.machine, running, 'TERM');
  agentLog(call, 'INFO', 'apache stopped.');
  return { rc: OCF.ok };
}

function monitor(call: AgentCall): Outcome {
  if (mainPid(call) === undefined) {
    agentLog(call, 'INFO', 'apache not running');
    return { rc: OCF.notRunning };
  }
  if (!hasClient(call)) return NO_CLIENT;
  if (hangs(call)) return { again: RETRY };
  if (statusPageWorks(call)) return { rc: OCF.ok };
  return call.intervalMs > 0 ? { rc: OCF.error, reason: 'Failed to access httpd status page.' } : { rc: OCF.error };
}

/** ocf:heartbeat:apache: a web server that runs by itself, watched by its status page. */
export const apache: AgentBehaviour = {
  begin,
  finish(call) {
    const problem = missing(call);
    if (problem !== null) {
      // Where nothing can run, a probe and a stop have what they want.
      const idle = call.action === 'stop' || (call.action === 'monitor' && call.intervalMs === 0);
      const stopped = giveReason(call, call.action === 'stop' ? OCF.ok : OCF.notRunning, problem);
      const verdict = 'environment is invalid, resource considered stopped';
      const failure = call.action === 'monitor' ? OCF.error : OCF.notInstalled;
      if (!idle) return giveReason(call, failure, verdict);
      agentLog(call, 'INFO', verdict);
      return stopped;
    }
    switch (call.action) {
      case 'start':
        return start(call);
      case 'stop':
        return stop(call);
      case 'monitor':
      case 'status':
        return monitor(call);
      case 'validate-all':
        return { rc: OCF.ok };
      default:
        return { rc: OCF.unimplemented };
    }
  },
};
