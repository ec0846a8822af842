import { useState } from 'react';
import { withItems, yamlText } from '../../../authoring/lab-yaml';
import { addProposals } from '../../../authoring/proposals/add-proposals';
import type { Proposal } from '../../../authoring/proposals/proposal';
import { joined } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import { showFile, updateFiles, useDraft } from '../drafts/draft';
import { showPanel } from '../layout';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import { useSandbox } from '../sandbox-client';
import { Pane } from './Pane';

/** The lines of lab.yaml that do the checking. */
const checksOf = ({ goal, promise }: Proposal): string[] =>
  yamlText(promise ?? [goal?.succeeds ?? [], goal?.checks?.map(({ otherwise: _, ...check }) => check) ?? []].flat())
    .trim()
    .split('\n');

/** Lists what the solution brings about, as goals and promises that the author can add. */
export function Proposals() {
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  const { proposed, task } = useSandbox();
  const [decided, setDecided] = useState(new Map<Proposal, boolean>());
  const untested = proposed?.untested.map(({ line, why }) => (
    <p key={line} className="is-warn">
      {t.untested[why](line)}
    </p>
  ));
  if (!proposed?.proposals.length || task === 'proposing')
    return (
      <Pane name="proposals">
        <p className="soft">{task === 'proposing' ? t.tasks[task] : proposed ? t.nothingChanged : t.noProposals}</p>
        {task !== 'proposing' && untested}
      </Pane>
    );
  const chosen = proposed.proposals.filter((proposal) => decided.get(proposal) ?? true);
  const add = () => {
    const before = useDraft.getState().files['lab.yaml'] ?? '';
    const graded = addProposals(before, chosen, proposed.tolerated);
    const after = graded && withItems(graded, 'exempt', proposed.exempt);
    if (after === null) return showErrorNotice(t.fixYamlFirst);
    updateFiles({ 'lab.yaml': after });
    const lines = before.split('\n');
    showFile({ file: 'lab.yaml', line: after.split('\n').findIndex((line, at) => line !== lines[at]) + 1 });
    useSandbox.setState({ proposed: null });
    showPanel('tester');
  };
  const head = (
    <button type="button" className="button primary" disabled={chosen.length === 0} onClick={add}>
      {t.addGoals(chosen.length)}
    </button>
  );
  return (
    <Pane name="proposals" head={head}>
      {untested}
      {proposed.failedTakeovers.length > 0 && (
        <p className="is-warn">{translate(joined(...proposed.failedTakeovers))}</p>
      )}
      {proposed.weaknesses.length > 0 && (
        <p className="is-warn">{t.tolerated(translate(joined(...proposed.weaknesses)))}</p>
      )}
      <ul className="rows">
        {proposed.proposals.map((proposal) => (
          <li key={proposal.text.en}>
            <label>
              <input
                type="checkbox"
                checked={chosen.includes(proposal)}
                onChange={({ target }) => setDecided(new Map(decided).set(proposal, target.checked))}
              />{' '}
              {translate(proposal.text)}
            </label>
            {checksOf(proposal).map((check) => (
              <p key={check} className="soft">
                <code>{check}</code>
              </p>
            ))}
          </li>
        ))}
      </ul>
      {proposed.unnoticed.map(({ line, machine }) => (
        <p key={`${line} ${machine}`} className="is-warn">
          {t.unnoticed(line, machine)}
        </p>
      ))}
      {proposed.unchecked.map(({ line, values }) => (
        <p key={line} className="is-warn">
          {t.unchecked(line, translate(values))}
        </p>
      ))}
    </Pane>
  );
}
