import type { Translated } from '../../text/translated';

/** Machines outside labs. This is a stored format, and the work itself is stored under the id, as a lab's is. */
export interface Cluster {
  readonly id: string;
  /** A name that the user gave is the same in both languages. */
  readonly name: Translated;
  /** The user gave the name. */
  readonly isNamed?: true;
  /** What opened it: a start world's name, a chapter, or the fingerprint of a link or file. */
  readonly source?: string;
  /** It was the one sandbox of a release before 2.0.0, or was replaced in that. */
  readonly isEarlier?: true;
  /** The learner for whom it is put aside on a shared computer. */
  readonly keptFor?: number;
}

/** Says which cluster a checkpoint, chapter, link or file opens. */
export interface ClusterOrder {
  readonly source: string;
  /** For a new cluster. By default it is named after its world. */
  readonly name?: Translated;
  /** A cluster of the same source is opened again even if it has work in it, and not only if it is untouched. */
  readonly resumes?: boolean;
}

/** No lab's id has a colon. */
const ID_PREFIX = 'cluster:';

/** The id that the one sandbox of releases before 2.0.0 gets, so that the page finds its terminals' text. */
export const EARLIER_SANDBOX = `${ID_PREFIX}sandbox`;

export const isClusterId = (id: string): boolean => id.startsWith(ID_PREFIX);

export const clusterId = (unique: string = crypto.getRandomValues(new Uint32Array(2)).join('-')): string =>
  ID_PREFIX + unique;

/** The engine opened it only because it always runs some world. It is kept once it has work in it. */
export const isPlaceholder = ({ source, isNamed }: Cluster): boolean => source === undefined && !isNamed;
