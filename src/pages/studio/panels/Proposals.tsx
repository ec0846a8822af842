import { useState } from 'react';
import { useMessages, useTranslate } from '../../messages';
import { adopt } from '../adoption';
import type { Proposal } from '../bench/proposals';
import { change, show, useDraft } from '../drafts/draft';
import { bringForward } from '../layout';
import { studioMessages } from '../messages';
import { complain } from '../notices';
import { useWorld } from '../world';
import { Pane } from './Pane';

/** What has changed in the world, as goals to choose from. */
export function Proposals() {
  const words = useMessages(studioMessages);
  const translate = useTranslate();
  const { proposed, task } = useWorld();
  const [decided, setDecided] = useState(new Map<Proposal, boolean>());
  if (!proposed?.proposals.length || task === 'proposing')
    return (
      <Pane name="proposals">
        <p className="soft">
          {task === 'proposing' ? words.tasks[task] : proposed ? words.nothingChanged : words.noProposals}
        </p>
      </Pane>
    );
  const chosen = proposed.proposals.filter((proposal) => decided.get(proposal) ?? proposal.advised);
  const add = () => {
    const before = useDraft.getState().files['lab.yaml'] ?? '';
    const after = adopt(before, chosen, proposed.steps);
    if (after === null) return complain(words.mendYamlFirst);
    change({ 'lab.yaml': after });
    const lines = before.split('\n');
    show({ file: 'lab.yaml', line: after.split('\n').findIndex((line, at) => line !== lines[at]) + 1 });
    useWorld.setState({ proposed: null });
    bringForward('tester');
  };
  const head = (
    <>
      <button type="button" className="button primary" disabled={chosen.length === 0} onClick={add}>
        {words.addGoals(chosen.length)}
      </button>
      <span className="soft">{words.sideEffects}</span>
    </>
  );
  return (
    <Pane name="proposals" head={head}>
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
            <p className="soft">
              <code>{proposal.checks[0]?.holds}</code>
            </p>
            {proposal.checks.some(({ step }) => step === null) && <p className="is-warn">{words.notInSolution}</p>}
          </li>
        ))}
      </ul>
    </Pane>
  );
}
