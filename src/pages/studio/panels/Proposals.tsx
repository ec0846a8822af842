import { useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { addProposals } from '../add-proposals';
import { showFile, updateFiles, useDraft } from '../drafts/draft';
import { yamlText } from '../lab-yaml';
import { showPanel } from '../layout';
import { studioMessages } from '../messages';
import { showErrorNotice } from '../notices';
import type { Proposal } from '../sandbox/proposal';
import { useSandbox } from '../sandbox-client';
import { Pane } from './Pane';

function checksOf({ checks, invariant, promise }: Proposal): string[] {
  if (promise) return yamlText(promise).trim().split('\n');
  if (invariant) return [invariant.check.holds ?? yamlText(invariant.check).trim()];
  return checks.map(({ holds, succeeds }) => succeeds ?? holds);
}

/** Lists the changes in the world as goals that the author can add. */
export function Proposals() {
  const t = useMessages(studioMessages);
  const translate = useTranslate();
  const { proposed, task } = useSandbox();
  const [decided, setDecided] = useState(new Map<Proposal, boolean>());
  if (!proposed?.proposals.length || task === 'proposing')
    return (
      <Pane name="proposals">
        <p className="soft">{task === 'proposing' ? t.tasks[task] : proposed ? t.nothingChanged : t.noProposals}</p>
      </Pane>
    );
  const chosen = proposed.proposals.filter((proposal) => decided.get(proposal) ?? proposal.recommended);
  const add = () => {
    const before = useDraft.getState().files['lab.yaml'] ?? '';
    const after = addProposals(before, chosen, proposed.steps, proposed.tolerated);
    if (after === null) return showErrorNotice(t.fixYamlFirst);
    updateFiles({ 'lab.yaml': after });
    const lines = before.split('\n');
    showFile({ file: 'lab.yaml', line: after.split('\n').findIndex((line, at) => line !== lines[at]) + 1 });
    useSandbox.setState({ proposed: null });
    showPanel('tester');
  };
  const head = (
    <>
      <button type="button" className="button primary" disabled={chosen.length === 0} onClick={add}>
        {t.addGoals(chosen.length)}
      </button>
      <span className="soft">{t.sideEffects}</span>
    </>
  );
  return (
    <Pane name="proposals" head={head}>
      {proposed.tolerated !== 'all' && proposed.tolerated.length > 0 && (
        <p className="is-warn">{t.tolerated(proposed.tolerated.join(', '))}</p>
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
            {proposal.checks.some(({ step }) => step === null) && <p className="is-warn">{t.notInSolution}</p>}
          </li>
        ))}
      </ul>
    </Pane>
  );
}
