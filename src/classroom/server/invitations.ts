import { assignmentKey, invitedKey, ROSTER, revokedKey } from '../gradebook/entries';
import { listedIn, type Person, rosterIndex, senderKey } from '../gradebook/students';
import { type Member, PERSONAL_CODE_LENGTH, type PersonalInvitation } from '../live/protocol';
import { disownBrowsers } from './browsers';
import { derivedCode, digestOf } from './codes';
import { withId } from './identify';
import type { ClassStore } from './store';

interface CodedRoster {
  readonly source: string;
  readonly byCode: ReadonlyMap<string, Person>;
  readonly linesOf: (name: string) => Person[];
}

const assignmentOf = ({ name, id }: Member) => assignmentKey(senderKey(name, id));
const revocationOf = (code: string) => revokedKey(digestOf(code).toString('hex'));

/** A code for each line of the roster. They follow from the instructor's secret, so printing them again gives the same ones. */
export class Invitations {
  readonly #store: ClassStore;
  #cache: CodedRoster | undefined;

  constructor(store: ClassStore) {
    this.#store = store;
  }

  list(): PersonalInvitation[] {
    return [...this.#roster.byCode].map(([code, { name, listed }]) => ({ name, studentId: listed?.id ?? '', code }));
  }

  nameOn(code: string): string | undefined {
    const line = this.#roster.byCode.get(code);
    return line && withId(line.name, line.listed?.id);
  }

  /** The student whom a code invites, with any work that was done under their name. Throws ClassError. */
  accept(code: string): Member | undefined {
    const line = this.#roster.byCode.get(code);
    if (!line) return undefined;

    const member = this.#memberOf(line) ?? this.#enrol(line);
    if (!this.#store.entry(invitedKey(member.id))) disownBrowsers(this.#store, member.id);
    this.#store.acceptInvitation(member.id, line.key, code);
    return { ...member, code };
  }

  /** If this member has used an invitation, their line of the roster gets another. Throws ClassError. */
  revoke(student: string): void {
    const member = this.#store.members().find(({ id }) => id === student);
    if (!member || !this.#store.entry(invitedKey(student))) return;

    this.#store.saveEntry(revocationOf(member.code), 'yes');
    this.#cache = undefined;
  }

  #codeOf({ key }: Person): string {
    for (let number = 1; ; number++) {
      const code = derivedCode(this.#store.secret, `invitation ${number} ${key}`, PERSONAL_CODE_LENGTH);
      if (!this.#store.entry(revocationOf(code))) return code;
    }
  }

  #memberOf(line: Person): Member | undefined {
    const store = this.#store;
    const candidates = store.members().filter((member) => {
      const assigned = store.entry(assignmentOf(member));
      if (assigned) return assigned === line.key;

      const [named, rival] = this.#roster.linesOf(member.name);
      return store.entry(invitedKey(member.id)) === line.key || (named === line && !rival);
    });
    return candidates.find(({ id }) => store.entry(invitedKey(id))) ?? candidates[0];
  }

  #enrol({ key, name, listed }: Person): Member {
    const hasNamesake = this.#roster.linesOf(name).length > 1;
    const member = this.#store.join(hasNamesake ? withId(name, listed?.id || listed?.email) : name);
    if (hasNamesake) this.#store.saveEntry(assignmentOf(member), key);
    return member;
  }

  /** Cached, because anybody can send a code to look up. */
  get #roster(): CodedRoster {
    const store = this.#store;
    const source = `${store.secret} ${store.entryVersion(ROSTER)}`;
    if (this.#cache?.source === source) return this.#cache;

    const lines = listedIn(new Map([[ROSTER, store.entry(ROSTER)]]));
    const byCode = new Map(lines.map((line) => [this.#codeOf(line), line]));
    this.#cache = { source, byCode, linesOf: rosterIndex(lines) };
    return this.#cache;
  }
}
