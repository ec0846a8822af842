import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { strFromU8, unzipSync } from 'fflate';

const require = createRequire(import.meta.url);
const xapiWarnings: (statement: unknown) => unknown[] = require('@learninglocker/xapi-validation').default;

const TYPES: Record<string, string> = {
  html: 'text/html',
  js: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
};
const CONTEXT = 'https://w3id.org/xapi/cmi5/context';
const ACTOR = { objectType: 'Agent', name: '학생 가', account: { homePage: 'http://lms.example.com', name: 's1' } };
const ACTIVITY = 'http://lms.example.com/au/1';
const MASTERY = 0.8;

interface Statement {
  id: string;
  timestamp: string;
  actor: unknown;
  verb: { id: string };
  object: { id: string };
  context: {
    registration: string;
    extensions: Record<string, unknown>;
    contextActivities: Record<string, { id: string }[]>;
  };
  result?: {
    score?: { scaled: number };
    success?: boolean;
    completion?: boolean;
    duration?: string;
    extensions?: object;
  };
}

export const verbOf = ({ verb }: Statement): string => verb.id.replace('http://adlnet.gov/expapi/verbs/', '');

const newSession = (mode: string) => ({
  id: randomUUID(),
  mode,
  fetched: false,
  preferences: false,
  verbs: [] as string[],
});

/**
 * A mock LMS that serves an unpacked package on loopback. SCORM uses scorm-again's runtime. For cmi5, it validates
 * statements with Learning Locker's xAPI validator and against the standard's numbered rules for assignable units.
 */
export class TestLms {
  readonly files: Record<string, Uint8Array>;
  readonly statements: Statement[] = [];
  readonly violations: string[] = [];
  /** The SCORM values that have reached the server. */
  readonly committed: Record<string, string> = {};
  isDown = false;
  /** While it is down, a commit fails after so many ms. */
  failsAfter = 0;
  readonly #registration = randomUUID();
  readonly #states = new Map<string, string>();
  #session = newSession('Normal');
  readonly #server = createServer(async (request, response) => {
    const url = new URL(request.url ?? '', this.address);
    if (this.isDown && url.pathname === '/commit')
      return void setTimeout(() => request.socket.destroy(), this.failsAfter);
    const answer = await this.#answer(url, request);
    const type = TYPES[url.pathname.split('.').at(-1) ?? ''] ?? 'application/json';
    if (typeof answer === 'number') response.writeHead(answer).end();
    else response.writeHead(200, { 'content-type': `${type}; charset=utf-8` }).end(answer);
  });

  constructor(zip: Uint8Array) {
    this.files = unzipSync(zip);
  }

  listen = () => new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
  close = () => this.#server.close().closeAllConnections();
  text = (path: string) => strFromU8(this.files[path] ?? new Uint8Array());

  get address(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo | null)?.port ?? 0}`;
  }

  /** The verbs of the statements that cmi5 defines, in their order. */
  verbs(): string {
    return this.statements
      .map(verbOf)
      .filter((verb) => verb !== 'progressed')
      .join(' ');
  }

  /** Starts a cmi5 session and returns its launch URL. */
  launch(mode = 'Normal'): string {
    this.#session = newSession(mode);
    const query = new URLSearchParams({
      endpoint: `${this.address}/xapi`,
      fetch: `${this.address}/fetch?${this.#session.id}`,
      actor: JSON.stringify(ACTOR),
      registration: this.#registration,
      activityId: ACTIVITY,
    });
    return `${this.address}/package/${/<url>(.*)<\/url>/.exec(this.text('cmi5.xml'))?.[1]}?${query}`;
  }

  async #answer(url: URL, request: IncomingMessage): Promise<string | Uint8Array | number> {
    const [, top, ...rest] = url.pathname.split('/');
    if (top === 'package') return this.files[rest.join('/')] ?? 404;
    if (top === 'scorm12.js') return readFileSync(require.resolve('scorm-again/scorm12'));
    if (top === 'contents') return '[]';
    if (top === 'commit') {
      Object.assign(this.committed, JSON.parse(await text(request)));
      return 'true';
    }
    // The frame has the size of Moodle's on a screen of 1366×768.
    if (top === 'course.html')
      return '<!doctype html><script src="scorm12.js"></script><iframe width="714" height="626"></iframe>';
    if (top === 'xapi')
      return this.isDown ? 503 : this.#xapi(rest.join('/'), url.searchParams, request, await text(request));
    if (top !== 'fetch') return 404;
    this.#checkRules({ '8.2 the token is fetched once, by POST': request.method === 'POST' && !this.#session.fetched });
    this.#session.fetched = true;
    return JSON.stringify({ 'auth-token': this.#session.id });
  }

  #xapi(resource: string, query: URLSearchParams, { method, headers }: IncomingMessage, body: string): string | number {
    const session = this.#session;
    this.#checkRules({
      '8.1.2 the token': headers.authorization === `Basic ${session.id}`,
      'the version of xAPI': headers['x-experience-api-version'] === '1.0.3',
    });
    if (resource === 'statements') return this.#acceptStatement(JSON.parse(body), query.get('statementId'));
    this.#checkRules({ '8.1.3 the actor': isDeepStrictEqual(JSON.parse(query.get('agent') ?? '{}'), ACTOR) });
    session.preferences ||= query.get('profileId') === 'cmi5LearnerPreferences';
    if (resource !== 'activities/state') return 404;
    const id = query.get('stateId') ?? '';
    this.#checkRules({
      '8.1.4 the registration': query.get('registration') === this.#registration,
      '8.1.5 the activity': query.get('activityId') === ACTIVITY,
      '10.2.1 launch data is only read': id !== 'LMS.LaunchData' || method === 'GET',
    });
    if (method === 'PUT') this.#states.set(id, body);
    if (id !== 'LMS.LaunchData') return method === 'PUT' ? 204 : (this.#states.get(id) ?? 404);
    const contextTemplate = {
      contextActivities: { grouping: [{ id: `${ACTIVITY}/group` }] },
      extensions: { [`${CONTEXT}/extensions/sessionid`]: session.id },
    };
    return JSON.stringify({
      contextTemplate,
      launchMode: session.mode,
      masteryScore: MASTERY,
      returnURL: `${this.address}/course.html`,
    });
  }

  #acceptStatement(statement: Statement, id: string | null): number {
    const { verbs, mode, preferences, id: session } = this.#session;
    const {
      result = {},
      context: { registration, extensions, contextActivities },
    } = statement;
    const verb = verbOf(statement);
    const has = (category: string) =>
      (contextActivities.category ?? []).some(({ id }) => id === `${CONTEXT}/categories/${category}`);
    const isVerdict = verb === 'passed' || verb === 'failed';
    const movesOn = verb === 'completed' || isVerdict;
    const isDefined = movesOn || verb === 'initialized' || verb === 'terminated';
    this.violations.push(...xapiWarnings(statement).map((warning) => JSON.stringify(warning)));
    this.#checkRules({
      '9.1 the id': statement.id === id,
      '9.2 the actor': isDeepStrictEqual(statement.actor, ACTOR),
      '9.3 initialized is first': (verb === 'initialized') === (verbs.length === 0),
      '9.3 terminated is last': !verbs.includes('terminated'),
      '9.3 once in a registration': !movesOn || !this.statements.map(verbOf).includes(isVerdict ? 'passed' : verb),
      '9.3 one judgement a session': !isVerdict || !verbs.includes('failed'),
      '9.3.4, 9.3.5 mastery': !isVerdict || (result.score?.scaled ?? 0) >= MASTERY === (verb === 'passed'),
      '9.4 the object': statement.object.id === ACTIVITY,
      '9.5.1 the score': !isDefined || isVerdict || !result.score,
      '9.5.2 success': result.success === (isVerdict ? verb === 'passed' : undefined),
      '9.5.3 completion': result.completion === (verb === 'completed' || undefined),
      '9.5.4 the duration': verb === 'initialized' || result.duration !== undefined,
      '9.6.1 the registration': registration === this.#registration,
      '9.6.2 the categories': has('cmi5') === isDefined && has('moveon') === movesOn,
      '9.6.3.1 the session': extensions[`${CONTEXT}/extensions/sessionid`] === session,
      '9.6.3.2 the mastery score': !isVerdict || extensions[`${CONTEXT}/extensions/masteryscore`] === MASTERY,
      '9.7 UTC': statement.timestamp.endsWith('Z'),
      '10.2.1 the template': contextActivities.grouping?.[0]?.id === `${ACTIVITY}/group`,
      '10.2.2 the launch mode': mode === 'Normal' || !movesOn,
      '11 preferences are read first': preferences,
    });
    verbs.push(verb);
    this.statements.push(statement);
    return 204;
  }

  #checkRules(rules: Record<string, boolean>): void {
    this.violations.push(...Object.keys(rules).filter((rule) => !rules[rule]));
  }
}
