import type { Finding } from '../../../lab/prover/finding';
import { useMessages, useTranslate } from '../../messages';
import { cancelProof, useChecks } from '../checks';
import { useDraft } from '../drafts/draft';
import { studioMessages } from '../messages';
import { Mark, Pane } from './Pane';
import { LineLink, ProblemList } from './Problems';

/** The prover's demands, those that fail first. */
export function Proof() {
  const words = useMessages(studioMessages);
  const proof = useChecks((checks) => checks.proof);
  const outdated = useDraft(({ files }) => files !== proof?.files);
  if (!proof)
    return (
      <Pane name="proof">
        <p className="soft">{words.noProof}</p>
      </Pane>
    );
  const { state, findings, done, of } = proof;
  const failed = findings.filter(({ holds }) => !holds).length;
  const head = (
    <>
      <strong role="status" data-proof={state}>
        {words.proof[state](findings.length, failed)}
      </strong>
      {state === 'running' && (
        <>
          <progress value={of > 0 ? done / of : undefined} aria-label={words.prove} />
          <button type="button" className="button" onClick={cancelProof}>
            {words.cancel}
          </button>
        </>
      )}
      {outdated && <span className="is-warn">{words.proofOutdated}</span>}
    </>
  );
  const rows = [...findings.entries()].sort(([, one], [, other]) => Number(one.holds) - Number(other.holds));
  return (
    <Pane name="proof" head={head}>
      <table className="findings">
        <thead>
          <tr>
            <th>{words.demand}</th>
            <th>{words.noticedBy}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(([index, finding]) => (
            <Row key={index} finding={finding} />
          ))}
        </tbody>
      </table>
    </Pane>
  );
}

function Row({ finding: { kind, holds, title, step, goals, problems } }: { finding: Finding }) {
  const words = useMessages(studioMessages);
  const translate = useTranslate();
  return (
    <tr data-holds={holds}>
      <td>
        <Mark good={holds} label={holds ? words.holds : words.fails} /> {translate(title)}
        {step && (
          <p>
            {holds && <LineLink at={step} />} <code>{step.command.split('\n')[0]}</code>
          </p>
        )}
        {problems.length > 0 && <ProblemList problems={problems} />}
      </td>
      <td>{kind === 'omission' && !holds ? <span className="is-bad">{words.nobody}</span> : goals?.join(', ')}</td>
    </tr>
  );
}
