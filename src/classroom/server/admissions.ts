import { assignmentKey, JOINING_CLOSED, ROSTER } from '../gradebook/entries';
import { listedIn, type Person, rosterIndex, senderKey } from '../gradebook/students';
import { type Application, type Decision, requestNumber } from '../live/joining';
import { ClassError, type JoinRequest, LIMITS, type Member, OFFLINE_MS } from '../live/protocol';
import { digestOf } from './codes';
import { identify } from './identify';
import type { ClassStore } from './store';

interface Waiting {
  readonly request: JoinRequest;
  askedAt: number;
  isDeclined?: boolean;
}

const idOf = ({ ticket, name, studentId, isNamesake }: Application) =>
  digestOf(JSON.stringify([ticket, name, studentId, isNamesake])).toString('hex');

/** Decides who joins. A name proves nothing, so only the instructor can give a browser an existing student's record. */
export class Admissions {
  readonly #store: ClassStore;
  /** By ticket. Browsers keep asking, so this needn't outlast a restart. */
  readonly #waiting = new Map<string, Waiting>();

  constructor(store: ClassStore) {
    this.#store = store;
  }

  isWaiting({ ticket = '' }: Application): boolean {
    return this.#waiting.has(ticket);
  }

  requests(): JoinRequest[] {
    for (const [ticket, { askedAt }] of this.#waiting)
      if (Date.now() > askedAt + OFFLINE_MS) this.#waiting.delete(ticket);
    return [...this.#waiting.values()].filter(({ isDeclined }) => !isDeclined).map(({ request }) => request);
  }

  /** Throws ClassError while the student or the instructor has a question to answer. */
  apply(application: Application): Member {
    const store = this.#store;
    const { ticket } = application;
    if (!ticket) return this.#joinAtOnce(application);

    const id = idOf(application);
    const waiting = this.#waiting.get(ticket);
    if (waiting?.request.id === id) {
      waiting.askedAt = Date.now();
      throw new ClassError(waiting.isDeclined ? 'declined' : 'waiting');
    }
    this.#waiting.delete(ticket);
    const admitted = store.admitted(id);
    if (admitted) return admitted;

    const { name, candidates } = this.#identify(application);
    if (candidates.length === 0) return this.#joinAsNew(name, id);

    if (this.requests().length >= LIMITS.students) throw new ClassError('rate');
    const request = { id, name, number: requestNumber(ticket), candidates: candidates.map((member) => member.id) };
    this.#waiting.set(ticket, { request, askedAt: Date.now() });
    throw new ClassError('waiting');
  }

  /** Throws ClassError. */
  decide(id: string, decision: Decision): void {
    if (this.#store.admitted(id)) return;
    const found = [...this.#waiting].find(([, { request }]) => request.id === id);
    if (!found) throw new ClassError('missing');

    const [ticket, waiting] = found;
    if (decision === 'declined') {
      waiting.isDeclined = true;
      return;
    }
    if (decision === 'new') this.#store.join(waiting.request.name, id);
    else if (waiting.request.candidates.includes(decision.student)) this.#approve(waiting.request, decision.student);
    else throw new ClassError('invalid');
    this.#waiting.delete(ticket);
  }

  /** Without a ticket a browser can't be told from the next one, so it can't wait for approval. */
  #joinAtOnce(application: Application): Member {
    const { name, candidates } = this.#identify(application);
    if (candidates.length > 0) throw new ClassError('declined');
    return this.#joinAsNew(name);
  }

  /** While joining is closed, nobody is asked whether to join without being on the roster, since they couldn't. */
  #identify(application: Application) {
    const isUnlisted = application.isUnlisted || Boolean(this.#store.entry(JOINING_CLOSED));
    return identify({ ...application, isUnlisted }, this.#roster(), this.#store.members());
  }

  #joinAsNew(name: string, request?: string): Member {
    if (this.#store.entry(JOINING_CLOSED)) throw new ClassError('joining-closed');
    return this.#store.join(name, request);
  }

  #approve(request: JoinRequest, student: string): void {
    const store = this.#store;
    const member = store.members().find(({ id }) => id === student);
    if (!member) throw new ClassError('missing');

    // A namesake who joined before the roster was added has only now given the ID that tells their line.
    const linesOf = rosterIndex(this.#roster());
    const [line, rival] = linesOf(request.name);
    const key = assignmentKey(senderKey(member.name, member.id));
    if (line && !rival && linesOf(member.name).length > 1 && !store.entry(key)) store.saveEntry(key, line.key);

    store.admit(request.id, student);
  }

  #roster(): Person[] {
    return listedIn(new Map([[ROSTER, this.#store.entry(ROSTER)]]));
  }
}
