import type { Scorm12API } from 'scorm-again';

export type PlayerWindow = Window & { Scorm12API: typeof Scorm12API; API: Scorm12API; refusals: string[] };
declare const window: PlayerWindow;

/**
 * Runs in the test LMS's page. scorm-again checks the calls, and commits behave as Moodle 4.5 was seen to: only changed values are
 * sent, they count as sent whatever happens, and after a network error a beacon is tried and the answer is still "true". As in Moodle's
 * player, a hidden tab commits by beacon at once, and every commit also asks for the table of contents.
 */
export function startScormPlayer({ cmi, href }: { cmi: Record<string, unknown>; href: string }): void {
  const api = new window.Scorm12API({});
  api.loadFromJSON({ cmi });
  Object.assign(window, { API: api, refusals: [] });

  const values = new Map<unknown, unknown>();
  let sent = new Map(values);
  const commit = () => {
    const body = JSON.stringify(Object.fromEntries([...values].filter(([key, value]) => sent.get(key) !== value)));
    sent = new Map(values);
    void fetch('contents').then((response) => response.text());
    if (document.hidden) return void navigator.sendBeacon('commit', body);
    const request = new XMLHttpRequest();
    request.open('POST', 'commit', false);
    try {
      request.send(body);
    } catch {
      navigator.sendBeacon('commit', body);
    }
  };

  for (const name of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish'] as const) {
    const call = api[name].bind(api) as (...given: unknown[]) => string;
    api[name] = (...given: unknown[]) => {
      const answer = call(...given);
      if (api.LMSGetLastError() !== '0') window.refusals.push(`${name} ${given[0]}: ${api.LMSGetLastError()}`);
      else if (name === 'LMSSetValue') values.set(given[0], given[1]);
      else if (name === 'LMSCommit' || name === 'LMSFinish') commit();
      return answer;
    };
  }
  document.querySelector('iframe')?.setAttribute('src', `package/${href}`);
}
