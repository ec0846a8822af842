import { entryOf } from '../../kernel/records';
import { CHAPTERS } from '../../lab/worlds/chapters';
import { CLUSTERS, clusterOf } from '../../lab/worlds/practice-clusters';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';

const MY_CLUSTER = { en: 'My cluster', ko: '내 클러스터' };
const MY_MACHINES = { en: 'My machines', ko: '내 머신' };

export const SHARED_CLUSTER = { en: 'Shared cluster', ko: '공유받은 클러스터' };
export const LECTURERS_CLUSTER = { en: 'The lecturer’s cluster', ko: '강사의 클러스터' };

export function nameOfWorld({ name, rehearsal, ownSite }: World): Translated {
  if (rehearsal) return { en: `Rehearsal of ${rehearsal.name}`, ko: `${rehearsal.name} 리허설` };
  if (ownSite) return MY_MACHINES;

  const practice = clusterOf(name);
  if (practice) return CLUSTERS[practice].title;
  return entryOf<Translated>(CHAPTERS, name.replace(/^after-/, '')) ?? MY_CLUSTER;
}

/** A user's text as a name, on one line. Undefined if it is blank. */
export function givenName(text: string): Translated | undefined {
  const name = text.replace(/[\p{Cc}\s]+/gu, ' ').trim();
  return name === '' ? undefined : { en: name, ko: name };
}

/** Numbers a name that is taken, in either language. */
export function unusedName(wanted: Translated, taken: readonly Translated[]): Translated {
  const isTaken = (name: Translated) => taken.some(({ en, ko }) => en === name.en || ko === name.ko);

  let name = wanted;
  for (let number = 2; isTaken(name); number++)
    name = { en: `${wanted.en} (${number})`, ko: `${wanted.ko} (${number})` };
  return name;
}
