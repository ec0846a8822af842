import { memoize } from '../../kernel/memoize';
import { type Changes, withChanges } from '../../lab/format/changes';
import type { Cause } from '../cause';
import { existedIn } from '../edition';
import { BASE_SCRIPTS, type BaseScripts } from '../history';
import { builtInCauses } from '../library';

/** An entry of `content/drills/released.yaml`, which describes the fields. */
interface Entry {
  readonly release: string;
  readonly edition: number;
  readonly causes?: Changes;
  readonly scripts?: Changes;
  readonly lab?: Changes;
}

const ENTRIES = Object.values(
  import.meta.glob<Entry[]>('../../../content/drills/released.yaml', {
    query: '?data',
    import: 'default',
    eager: true,
  }),
).flat();

/** Newest first. Each is the last release that made its drills in its way. */
export const RELEASES = ENTRIES.map(({ release }) => release);

export const FIRST_RELEASE = '0.4.0';

/** What a release made its drills from. Texts and clues decide no grade, and are today's. */
export interface Definitions {
  readonly edition: number;
  readonly causes: readonly Cause[];
  readonly scripts: BaseScripts;
  /** Applied to the generated `lab.yaml` in this order, they give the revision that the release's results name. */
  readonly labChanges: readonly Changes[];
}

export const definitionsOf = memoize((release: string): Definitions => {
  const entries = ENTRIES.slice(0, RELEASES.indexOf(release) + 1);
  const { edition } = entries.at(-1) as Entry;
  const changesTo = (part: 'causes' | 'scripts' | 'lab') => entries.map((entry) => entry[part] ?? {});
  return {
    edition,
    causes: changesTo('causes')
      .reduce<Cause[]>(withChanges, builtInCauses())
      .filter((cause) => existedIn(edition, cause)),
    scripts: changesTo('scripts').reduce<BaseScripts>(withChanges, BASE_SCRIPTS),
    labChanges: changesTo('lab'),
  };
});
