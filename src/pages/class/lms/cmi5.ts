import { type Grade, isSettled, type Lms, LmsError } from './lms';

const CMI5 = 'https://w3id.org/xapi/cmi5';
/** The extension of a statement's result that holds the code. */
const RESULT = 'urn:quorate:result';
const STATE = 'quorate.result';
const REQUEST_TIMEOUT_MS = 20_000;

interface LaunchData {
  readonly contextTemplate: { contextActivities?: { category?: object[] }; extensions?: object };
  readonly launchMode: 'Normal' | 'Browse' | 'Review';
  readonly masteryScore?: number;
  readonly returnURL?: string;
}

/** Stored by the LMS per registration, in which "completed" and "passed" may each be sent only once. */
interface State {
  code?: string;
  latest?: string;
  best?: Grade;
  said: Verb[];
}

/** Stored in the tab, because the token can be fetched only once and a page that failed to start may be reloaded. */
interface Session {
  readonly token: string;
  readonly begun: number;
  readonly said: Verb[];
}

type Verb = 'initialized' | 'progressed' | 'completed' | 'passed' | 'failed' | 'terminated';

export const isCmi5 = (launch: URLSearchParams): boolean =>
  ['endpoint', 'fetch', 'actor', 'registration', 'activityId'].every((name) => launch.has(name));

/** Starts a cmi5 session as an assignable unit, from the launch parameters. Rejects with LmsError. */
export async function cmi5Session(launch: URLSearchParams): Promise<Lms> {
  const {
    endpoint = '',
    fetch: tokenUrl = '',
    actor: agent = '',
    registration = '',
    activityId = '',
  } = Object.fromEntries(launch);
  const actor = JSON.parse(agent) as { name?: string; account?: { name: string } };
  const kept = sessionStorage.getItem(tokenUrl);
  const session: Session = kept ? JSON.parse(kept) : { token: await tokenFrom(tokenUrl), begun: Date.now(), said: [] };
  const keep = () => sessionStorage.setItem(tokenUrl, JSON.stringify(session));
  keep();
  if (session.said.includes('terminated')) throw new LmsError('the session has ended');

  const xapi = <Answer>(resource: string, query: Record<string, string>, body?: object, keepalive = false) =>
    request<Answer>(`${endpoint.replace(/\/$/, '')}/${resource}?${new URLSearchParams(query)}`, {
      method: body ? 'PUT' : 'GET',
      headers: {
        Authorization: `Basic ${session.token}`,
        'X-Experience-API-Version': '1.0.3',
        'Content-Type': 'application/json',
      },
      body: body && JSON.stringify(body),
      keepalive,
    });
  const stateOf = <Answer>(stateId: string, body?: object) =>
    xapi<Answer>('activities/state', { stateId, activityId, agent, registration }, body);

  const data = await stateOf<LaunchData>('LMS.LaunchData');
  if (!data) throw new LmsError('there is no LMS.LaunchData');
  const preferences = await xapi<{ languagePreference?: string }>('agents/profile', {
    profileId: 'cmi5LearnerPreferences',
    agent,
  });
  const state: State = { said: [], ...(await stateOf<State>(STATE)) };

  const say = (verb: Verb, result?: object) => {
    // The window may have been closed in the middle of a report.
    if (verb !== 'terminated' && session.said.includes('terminated')) throw new LmsError('the session has ended');
    const id = uuid();
    const statement = {
      id,
      timestamp: new Date().toISOString(),
      actor,
      verb: { id: `http://adlnet.gov/expapi/verbs/${verb}`, display: { 'en-US': verb } },
      object: { objectType: 'Activity', id: activityId },
      context: { ...contextOf(verb, data), registration },
      result: result && { ...result, duration: `PT${((Date.now() - session.begun) / 1000).toFixed(2)}S` },
    };
    return xapi('statements', { statementId: id }, statement, verb === 'terminated');
  };
  const sayOnce = async (verb: Verb, result: object) => {
    if (state.said.includes(verb)) return;
    await say(verb, result);
    state.said.push(verb);
    await stateOf(STATE, state);
  };

  const judge = async (isComplete: boolean, score: { scaled: number }, code: string) => {
    if (state.said.includes('passed') || session.said.includes('failed')) return;
    const reachesMastery = score.scaled >= (data.masteryScore ?? 0);
    const extensions = { [RESULT]: code };
    if (isComplete && reachesMastery) return sayOnce('passed', { success: true, score, extensions });
    // "failed" may only carry a score below the mastery score. A later session may still pass.
    await say('failed', {
      success: false,
      extensions,
      ...(!(reachesMastery && data.masteryScore !== undefined) && { score }),
    });
    session.said.push('failed');
    keep();
  };

  if (!session.said.includes('initialized')) {
    await say('initialized');
    session.said.push('initialized');
    keep();
  }

  return {
    learner: `${actor.name ?? ''} ${actor.account?.name ?? ''}`.trim(),
    code: state.code ?? null,
    latest: state.latest,
    best: state.best ?? null,
    counts: data.launchMode === 'Normal',
    returnTo: data.returnURL ?? null,
    languages: preferences?.languagePreference?.split(',') ?? [],
    async report({ grade: best, code, latest, exam }, final) {
      const score = {
        scaled: Math.round(best.percent * 100) / 10_000,
        raw: Math.round(best.percent),
        min: 0,
        max: 100,
      };
      await stateOf(STATE, Object.assign(state, { code, latest, best }));
      const receipt = { isResumable: true, isReported: true, isConfirmed: true };
      if (exam === 'running' && !best.passed) return receipt;

      if (exam !== 'running') await say('progressed', { score, extensions: { [RESULT]: code } });
      if (best.passed) await sayOnce('completed', { completion: true });
      if (final || exam || (best.passed && isSettled(best, final))) await judge(best.passed, score, code);

      const hasPassed = best.passed && score.scaled >= (data.masteryScore ?? 0);
      return { ...receipt, needsRelaunch: hasPassed && session.said.includes('failed') };
    },
    async end() {
      session.said.push('terminated');
      keep();
      await say('terminated', {});
    },
  };
}

/** "progressed" is allowed but not defined by cmi5, so it carries no cmi5 category. */
function contextOf(verb: Verb, { contextTemplate: template, masteryScore }: LaunchData): object {
  if (verb === 'progressed') return template;
  const judges = verb === 'passed' || verb === 'failed';
  const categories = verb === 'completed' || judges ? ['cmi5', 'moveon'] : ['cmi5'];
  const category = [
    ...(template.contextActivities?.category ?? []),
    ...categories.map((name) => ({ id: `${CMI5}/context/categories/${name}` })),
  ];
  const mastery = judges && { [`${CMI5}/context/extensions/masteryscore`]: masteryScore ?? undefined };
  return {
    ...template,
    contextActivities: { ...template.contextActivities, category },
    extensions: { ...template.extensions, ...mastery },
  };
}

async function tokenFrom(url: string): Promise<string> {
  const answer = await request<{ 'auth-token'?: string; 'error-text'?: string }>(url, { method: 'POST' });
  if (!answer?.['auth-token']) throw new LmsError(answer?.['error-text'] ?? 'no token was given');
  return answer['auth-token'];
}

/** Returns null for a missing document and for a PUT. */
async function request<Answer>(url: string, init: RequestInit): Promise<Answer | null> {
  const response = await fetch(url, {
    ...init,
    cache: 'no-store',
    signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
  }).catch((error: Error) => {
    throw new LmsError(error.message);
  });
  if (response.status === 404 && init.method === 'GET') return null;
  const text = await response.text();
  if (!response.ok) throw new LmsError(`HTTP ${response.status} ${text.slice(0, 200)}`);
  return text === '' || init.method === 'PUT' ? null : JSON.parse(text);
}

/** `crypto.randomUUID` is missing on plain http, which intranets have. */
const uuid = (): string =>
  'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () =>
    ((crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) % 16).toString(16),
  );
