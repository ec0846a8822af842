import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { summaries } from '../../build/labs';
import { externalFolders } from '../../external-data';
import { DURATIONS_FILE } from '../durations';
import { LAB_LIST, siteSources } from './site-sources';
import { digestOf, isOutput, Snapshot } from './snapshot';

/** Labs, tests and the manual count only for the checks that read them. All else counts for every check. */
const DATA = /^(labs|docs|test|e2e|bench|\.github)(\/|$)|\.test\.tsx?$|^(?!content\/).*\.md$/;

/** Of all that a check has read, the paths that need to be kept with its result. */
export function dataAmong(root: string, reads: readonly string[]): string[] {
  const own = reads.filter((path) => DATA.test(path) && !isOutput(path));
  return [...new Set([...own, ...siteSources(root, reads)])].sort();
}

function labList(root: string): string {
  try {
    return JSON.stringify(summaries(join(root, 'labs')));
  } catch (error) {
    // The checks say what is wrong with the lab.
    return String(error);
  }
}

/** Everything that checks run on, at one moment. */
export class Inputs {
  /** A digest of the sources and dependencies, which is the same in every copy of the project. */
  readonly code: string;
  readonly #project: Snapshot;
  readonly #labList: string;
  readonly #environment: string;

  constructor(root: string) {
    this.#project = new Snapshot(root);
    this.#labList = labList(root);
    this.code = this.#project.ofFiles((path) => !DATA.test(path) && path !== DURATIONS_FILE);

    const external = externalFolders().map((folder) => existsSync(folder) && new Snapshot(folder).ofFiles(() => true));
    this.#environment = [process.version, process.platform, process.arch, ...external].join();
  }

  /** Changes with anything that a check ran on. If its `reads` are not known, that is every file. */
  keyOf(reads: readonly string[] | undefined): string {
    const data = reads
      ? reads.map((path) => (path === LAB_LIST ? this.#labList : this.#project.ofPath(path)))
      : this.#project.ofFiles((path) => DATA.test(path));

    return digestOf(JSON.stringify([this.#environment, this.code, data]));
  }
}
