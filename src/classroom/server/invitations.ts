import { assignmentKey, invitedKey, ROSTER, revokedKey } from '../gradebook/entries';
import { listedIn, nameKey, type Person, rosterIndex, senderKey } from '../gradebook/students';
import { type Member, PERSONAL_CODE_LENGTH, type PersonalInvitation } from '../live/protocol';
import { disownBrowsers } from './browsers';
import { derivedCode, digestOf } from './codes';
import { noteLaterInvitation } from './exams/later-invitation';
import { withId } from './identify';
import type { ClassStore } from './store';

interface CodedRoster {
  readonly source: string;
  readonly byCode: ReadonlyMap<string, Person>;
  readonly linesOf: (name: string) => Person[];
}

const assignmentOf = ({ name, id }: Member) => assignmentKey(senderKey(name, id));
const revocationOf = (code: string) => revokedKey(digestOf(code).toString('hex'));

/** A line's key changes with the other lines of the roster, so it serves only where there is nothing better. */
function identityOf({ key, name, listed }: Person): string {
  const id = listed?.id || listed?.email.toLowerCase();
  return id ? `${nameKey(name)} ${id}` : key;
}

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

    const candidates = this.#membersOf(line);
    const uninvited = candidates.filter(({ id }) => !this.#store.entry(invitedKey(id)));
    const member = this.#likeliestOf(candidates) ?? this.#enrol(line);
    for (const { id } of uninvited) {
      disownBrowsers(this.#store, id);
      if (id === member.id) noteLaterInvitation(this.#store.sittings, id);
      else this.#store.signOut(id);
    }

    this.#store.acceptInvitation(member.id, line.key, code);
    return { ...member, code };
  }

  /**
   * The instructor has assigned results to a line of the roster. If that brings sittings to it, a member who has used its
   * invitation and has none is signed out, so that the invitation leads to those sittings. Throws ClassError.
   */
  followAssignment(assignment: string, lineKey: string): void {
    const assigned = this.#store.members().find((member) => assignmentOf(member) === assignment);
    if (assigned) this.#takeBack(assigned, lineKey);
    // One who has an invitation keeps that, also while an import moves their line.
    if (assigned && this.#store.entry(invitedKey(assigned.id))) return;

    const [code, line] = [...this.#roster.byCode].find(([, { key }]) => key === lineKey) ?? [];
    if (!code || !line) return;

    const candidates = this.#membersOf(line);
    const holder = candidates.find((member) => member.code === code);
    if (holder && holder !== this.#likeliestOf(candidates)) this.#store.signOut(holder.id);
  }

  /**
   * A used invitation has moved to another line. If its code is now a renumbered namesake's, that line gets another.
   * Throws ClassError.
   */
  followMove(invited: string): void {
    const member = this.#store.members().find(({ id }) => invitedKey(id) === invited);
    const line = member && this.#roster.byCode.get(member.code);
    if (line && line.key !== this.#store.entry(invited)) this.revoke(member.id);
  }

  /** If this member has used an invitation, their line of the roster gets another. Throws ClassError. */
  revoke(student: string): void {
    const member = this.#store.members().find(({ id }) => id === student);
    if (!member || !this.#store.entry(invitedKey(student))) return;

    this.#store.saveEntry(revocationOf(member.code), 'yes');
    this.#cache = undefined;
  }

  /** A line that repeats an earlier one gets a code of its own. */
  #codeOf(line: Person, taken: ReadonlyMap<string, Person>): string {
    for (let number = 1; ; number++) {
      const code = derivedCode(this.#store.secret, `invitation ${number} ${identityOf(line)}`, PERSONAL_CODE_LENGTH);
      if (!taken.has(code) && !this.#store.entry(revocationOf(code))) return code;
    }
  }

  /** The line whose invitation this member has used, if it is still on the roster. */
  #invitingLine({ id }: Member): Person | undefined {
    const key = this.#store.entry(invitedKey(id));
    return [...this.#roster.byCode.values()].find((line) => line.key === key);
  }

  /** A namesake's member has an ID after the name, since the name alone could be either's. */
  #bearsName(member: Member, { key, name, listed }: Person): boolean {
    const [named, rival] = this.#roster.linesOf(member.name);
    if (named && !rival && named.key === key) return true;
    if (this.#roster.linesOf(name).length > 1) return member.name.startsWith(`${name} (`);

    return [name, ...(listed?.formerNames ?? [])].map(nameKey).includes(nameKey(member.name));
  }

  /** When an assignment is corrected, the invitation that it led to this member no longer does. */
  #takeBack(member: Member, lineKey: string): void {
    const line = this.#invitingLine(member);
    if (!line || line.key === lineKey) return;

    // The ID in a namesake's name decides, if it is that of the new line.
    const [named, rival] = this.#roster.linesOf(member.name);
    const namesNewLine = named?.key === lineKey && !rival;
    if (!namesNewLine && this.#bearsName(member, line)) return;

    this.#store.signOut(member.id);
    this.#store.saveEntry(invitedKey(member.id), '');
  }

  #membersOf(line: Person): Member[] {
    const store = this.#store;
    return store.members().filter((member) => {
      const assigned = store.entry(assignmentOf(member));
      // Grades follow an assignment, but a mistaken one must not hand a student's own sign-in to a classmate.
      const inviting = assigned ? this.#invitingLine(member) : undefined;
      if (inviting && this.#bearsName(member, inviting)) return inviting === line;
      if (assigned) return assigned === line.key;

      const [named, rival] = this.#roster.linesOf(member.name);
      return store.entry(invitedKey(member.id)) === line.key || (named === line && !rival);
    });
  }

  /** The others keep their work, for the instructor to assign. */
  #likeliestOf(candidates: readonly Member[]): Member | undefined {
    const invited = candidates.filter(({ id }) => this.#store.entry(invitedKey(id)));
    const assigned = candidates.filter((member) => this.#store.entry(assignmentOf(member)));
    const confirmed = [...invited, ...assigned];

    const sitters = this.#store.sittings.all().map(({ student }) => student);
    const hasSat = ({ id }: Member) => sitters.includes(id);
    return confirmed.find(hasSat) ?? confirmed[0] ?? candidates.find(hasSat) ?? candidates[0];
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
    const byCode = new Map<string, Person>();
    for (const line of lines) byCode.set(this.#codeOf(line, byCode), line);

    this.#cache = { source, byCode, linesOf: rosterIndex(lines) };
    return this.#cache;
  }
}
