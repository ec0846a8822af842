import { assignmentKey, invitedKey, ROSTER } from '../gradebook/entries';
import { listedIn, type Person, rosterIndex, senderKey } from '../gradebook/students';
import { type Member, PERSONAL_CODE_LENGTH, type PersonalInvitation } from '../live/protocol';
import { derivedCode } from './codes';
import { withId } from './identify';
import type { ClassStore } from './store';

interface CodedRoster {
  readonly source: string;
  readonly byCode: ReadonlyMap<string, Person>;
  readonly linesOf: (name: string) => Person[];
}

const assignmentOf = ({ name, id }: Member) => assignmentKey(senderKey(name, id));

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

  /** The student whom a code invites, with any work that was done under their name. Throws ClassError. */
  accept(code: string): Member | undefined {
    const line = this.#roster.byCode.get(code);
    if (!line) return undefined;

    const member = this.#memberOf(line) ?? this.#enrol(line);
    this.#store.acceptInvitation(member.id, line.key, code);
    return { ...member, code };
  }

  #memberOf(line: Person): Member | undefined {
    const store = this.#store;
    const candidates = store.members().filter((member) => {
      const assigned = store.entry(assignmentOf(member));
      const [named, rival] = this.#roster.linesOf(member.name);
      return assigned ? assigned === line.key : named === line && !rival;
    });
    return candidates.find(({ id }) => store.entry(invitedKey(id))) ?? candidates[0];
  }

  #enrol({ key, name, listed }: Person): Member {
    const hasNamesake = this.#roster.linesOf(name).length > 1;
    const member = this.#store.join(hasNamesake ? withId(name, listed?.id || listed?.email) : name);
    if (hasNamesake) this.#store.saveEntry(assignmentOf(member), key);
    return member;
  }

  /** Every request with an unknown credential asks for it. */
  get #roster(): CodedRoster {
    const store = this.#store;
    const source = `${store.secret} ${store.entryVersion(ROSTER)}`;
    if (this.#cache?.source === source) return this.#cache;

    const lines = listedIn(new Map([[ROSTER, store.entry(ROSTER)]]));
    const codeOf = ({ key }: Person) => derivedCode(store.secret, `invitation ${key}`, PERSONAL_CODE_LENGTH);
    this.#cache = { source, byCode: new Map(lines.map((line) => [codeOf(line), line])), linesOf: rosterIndex(lines) };
    return this.#cache;
  }
}
