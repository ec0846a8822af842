/** The account of one scenario: what the test did, what the cluster did about it, and what the client saw. */

import { deepEqual } from 'fast-equals';
import type { Translated } from '../../text/translated';
import type { Millis } from '../../world/time';
import { problemText } from '../judge/messages';
import type { Observation } from '../judge/observe';

export interface StoryLine {
  /** Since the scenario began. */
  readonly ms: Millis;
  readonly by: 'test' | 'cluster' | 'client';
  readonly text: Translated;
}

/** A service that flaps would fill pages, so only the beginning and the end are kept. */
const LINES_MAX = 16;

export class Story {
  readonly lines: StoryLine[] = [];
  readonly #start: Millis;
  #seen: Observation;

  constructor(start: Observation) {
    this.#start = start.world.now;
    this.#seen = start;
  }

  tell(by: StoryLine['by'], now: Millis, text: Translated): void {
    const ms = now - this.#start;
    if (!this.lines.some((line) => line.ms === ms && line.text.en === text.en)) this.lines.push({ ms, by, text });
    if (this.lines.length > LINES_MAX) this.lines.splice(LINES_MAX / 2, 1);
  }

  /** Tells what has changed for the client. */
  see(observation: Observation): void {
    const before = this.#seen;
    this.#seen = observation;
    if (before.services === observation.services) return;
    for (const { service, problem, holders } of observation.services) {
      const earlier = before.services.find((state) => state.service.id === service.id)?.problem ?? null;
      if (service.isDisabled || deepEqual(earlier, problem)) continue;
      // The members of a group start one by one, which is no news to a client.
      if (earlier?.kind === 'not-running' && problem?.kind === 'not-running') continue;
      const servers = observation.addresses.flatMap(({ answers }) =>
        answers.flatMap((answer) => (answer.service === service.id ? (answer.machine ?? []) : [])),
      );
      const on = [...new Set(servers.length > 0 ? servers : holders)].join(', ');
      const works = {
        ko: `${service.id} 서비스가 ${on}에서 다시 동작합니다.`,
        en: `${service.id} works again on ${on}.`,
      };
      this.tell('client', observation.world.now, problem ? problemText(problem) : works);
    }
  }
}
