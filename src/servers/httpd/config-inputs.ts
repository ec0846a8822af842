import { findGroup, findUser } from '../../machine/accounts';
import { profileOf } from '../../machine/distribution/profile';
import { peekInode, readFileIfThere } from '../../machine/files';
import { globFiles } from '../../shell/fnmatch';
import type { Machine } from '../../world/machine';

type Answer = string | number | undefined | readonly string[];
type Question<A extends Answer> = (machine: Machine, name: string) => A;

export interface Lookup {
  readonly question: Question<Answer>;
  readonly name: string;
  readonly answer: Answer;
}

const kindAt = (machine: Machine, path: string) => peekInode(machine, path)?.kind;
const uidOf = (machine: Machine, user: string) => findUser(machine, user)?.uid;
const gidOf = (machine: Machine, group: string) => findGroup(machine, group)?.gid;

/** All that the reader of a configuration sees of a machine. Its lookups are recorded, to tell when the result is out of date. */
export class ConfigInputs {
  readonly lookups: Lookup[] = [];
  readonly #machine: Machine;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  get flavour() {
    return profileOf(this.#machine).httpd;
  }

  readonly kind = (path: string) => this.#ask(kindAt, path);
  readonly text = (path: string) => this.#ask(readFileIfThere, path);
  readonly glob = (pattern: string) => this.#ask(globFiles, pattern);
  readonly uid = (user: string) => this.#ask(uidOf, user);
  readonly gid = (group: string) => this.#ask(gidOf, group);

  #ask<A extends Answer>(question: Question<A>, name: string): A {
    const answer = question(this.#machine, name);
    this.lookups.push({ question, name, answer });
    return answer;
  }
}

export function hasSameAnswers(machine: Machine, lookups: readonly Lookup[]): boolean {
  return lookups.every(({ question, name, answer }) => {
    const present = question(machine, name);
    return present === answer || (Array.isArray(answer) && JSON.stringify(present) === JSON.stringify(answer));
  });
}
