import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { summaries } from '../../build/labs';
import { externalFolders } from '../../external-data';
import { DURATIONS_FILE } from '../durations';
import { LAB_LIST, PAGES, siteSources } from './site-sources';
import { digestOf, isOutput, Snapshot } from './snapshot';

/** Labs, tests and the manual. */
const DATA = /^(labs|docs|test|e2e|bench|\.github)(\/|$)|\.test\.tsx?$|^(?!content\/).*\.md$/;
/** The order of the layers keeps the simulator and the command from importing these. */
const PAGE_SOURCES = /^(src\/pages|public)(\/|$)|^[\w-]+\.html\??$/;
const PAGE_LISTINGS = ['src/', 'src/pages/', 'src/pages'];

/** Whether a file counts only for the checks that read it. All others count for every check. */
const isSelective = (path: string) => DATA.test(path) || PAGE_SOURCES.test(path);

/** Of all that a check has read, the paths that need to be kept with its result. */
export function inputsAmong(root: string, reads: readonly string[]): string[] {
  const own = reads.filter((path) => isSelective(path) && !isOutput(path));

  // A check that looks through the pages may give them to a bundler or compiler, whose reading can't be traced.
  if (reads.some((path) => PAGE_LISTINGS.includes(path))) own.push(PAGES);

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
  /** A digest of the files that count for every check, which is the same in every copy of the project. */
  readonly code: string;
  readonly #project: Snapshot;
  readonly #labList: string;
  readonly #environment: string;

  constructor(root: string) {
    this.#project = new Snapshot(root);
    this.#labList = labList(root);
    this.code = this.#project.ofFiles((path) => !isSelective(path) && path !== DURATIONS_FILE);

    const external = externalFolders().map((folder) => existsSync(folder) && new Snapshot(folder).ofFiles(() => true));
    this.#environment = [process.version, process.platform, process.arch, ...external].join();
  }

  /** Changes with anything that a check ran on. If its `reads` are not known, that is every file. */
  keyOf(reads: readonly string[] | undefined): string {
    const data = reads ? reads.map((path) => this.#versionOf(path)) : this.#project.ofFiles(isSelective);

    return digestOf(JSON.stringify([this.#environment, this.code, data]));
  }

  #versionOf(input: string): string {
    if (input === LAB_LIST) return this.#labList;
    if (input === PAGES) return this.#project.ofFiles((path) => PAGE_SOURCES.test(path) && !DATA.test(path));

    return this.#project.ofPath(input);
  }
}
