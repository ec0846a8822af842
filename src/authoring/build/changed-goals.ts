/** Applies the author's changes to the proposed goals. */
import { entryOf } from '../../kernel/records';
import type { Settings } from '../explicit/model';
import { type Fields, parseLeniently, withItems } from '../lab-yaml';
import type { Proposal, Proposed } from '../proposals/proposal';

type Changes = Settings['goals'];

const WORDING = ['text', 'weight'];

/** The proposals that the author hasn't dropped, and the offers that they took. A goal's id is its key, so that a change finds it again. */
export const keptProposals = ({ proposals, offers }: Proposed, changes: Changes = {}): Proposal[] =>
  [
    ...proposals.filter(({ key }) => entryOf(changes, key) !== null),
    ...offers.filter(({ key }) => entryOf(changes, key)),
  ].map((each) => ({ ...each, name: each.key }));

/** `ids` are those of the goals in `source`. `orphans` only reword a goal that is no longer proposed. */
export function withChangedGoals(source: string, ids: readonly string[], changes: Changes = {}) {
  const given = Object.entries(changes).filter((change): change is [string, Fields] => change[1] !== null);
  if (given.length === 0) return { source, orphans: [] };

  const changed = parseLeniently(source, (document) => {
    for (const [id, fields] of given.filter(([id]) => ids.includes(id)))
      for (const [name, value] of Object.entries(fields)) {
        const path = ['goals', ids.indexOf(id), name];
        if (value === null) document.deleteIn(path);
        else document.setIn(path, document.createNode(value));
      }
    return document.toString({ lineWidth: 0, flowCollectionPadding: false });
  });

  const others = given.filter(([id]) => !ids.includes(id));
  const orphans = others.flatMap(([id, fields]) =>
    Object.keys(fields).every((key) => WORDING.includes(key)) ? id : [],
  );
  const added = others.flatMap(([id, fields]) => (orphans.includes(id) ? [] : { id, ...fields }));
  return { source: withItems(changed ?? source, 'goals', added), orphans };
}
