import { useEffect, useState } from 'react';
import { mayHaveDamage } from '../../../authoring/scenario/files';
import type { ProofProgress, Scenario, ScenarioProof } from '../../../authoring/scenario/model';
import { warningsOf } from '../../../authoring/scenario/warnings';
import type { LabFiles } from '../../../lab/format/files';
import type { Translated } from '../../../text/translated';
import { useTranslate } from '../../messages';
import { errorText } from '../../shared/error-text';
import { useSettings } from '../../shared/state/settings';
import { useDraft } from '../drafts/draft';
import { startProof } from '../shortcuts';
import { HandOutLinks } from './HandOutLinks';
import styles from './ScenarioView.module.css';
import { Screen } from './Screen';
import { StatusMark } from './StatusMark';
import { runInWorker } from './scenario-worker';
import { type ScenarioSteps, titleOf } from './steps';
import lists from './TestStep.module.css';
import type { ComparisonState } from './use-comparison';
import { useStepMessages } from './use-step-messages';
import { Waiting } from './Waiting';
import { editedFiles } from './written-files';

interface Props {
  readonly steps: ScenarioSteps;
  /** The scenario with its tests, once the clusters are compared. */
  readonly complete?: Scenario;
  readonly comparing: ComparisonState;
}

export function HandOutStep({ steps, complete, comparing }: Props) {
  const t = useStepMessages();
  const language = useSettings((settings) => settings.language);

  if (!titleOf(steps, language)) return <Screen title={t.noTitle} />;
  if (comparing.error) return <Screen title={t.notCompared}>{comparing.error}</Screen>;
  if (!complete || !comparing.comparison)
    return (
      <Screen title={t.proving}>
        <Waiting text={t.comparing} progress={comparing.progress} />
      </Screen>
    );

  return <HandOut scenario={complete} written={steps.written} warnings={warningsOf(complete, comparing.comparison)} />;
}

interface HandOutProps {
  readonly scenario: Scenario;
  readonly written: LabFiles;
  readonly warnings: readonly Translated[];
}

export function HandOut({ scenario, written, warnings }: HandOutProps) {
  const files = useDraft((draft) => draft.files);

  // The steps' proof knows nothing of such edits. A reworded text changes no grade.
  const isEdited = editedFiles(written, files).some((name) => !name.endsWith('.md'));
  return isEdited ? <EditedLab /> : <ProvedLab scenario={scenario} warnings={warnings} />;
}

function EditedLab() {
  const t = useStepMessages();

  const prove = () => {
    useDraft.setState({ view: 'files' });
    startProof();
  };

  return (
    <Screen title={t.editedLab}>
      <p>
        <button type="button" className="button primary large" onClick={prove}>
          {t.proveInFiles}
        </button>
      </p>
    </Screen>
  );
}

function ProvedLab({ scenario, warnings }: { scenario: Scenario; warnings: readonly Translated[] }) {
  const t = useStepMessages();
  const [progress, setProgress] = useState<ProofProgress>();
  const [final, setFinal] = useState<ScenarioProof>();
  const [error, setError] = useState<string>();

  useEffect(
    () =>
      runInWorker(
        async (calls) => setFinal(await calls.proveScenario(scenario, setProgress)),
        (failure) => setError(errorText(failure)),
      ),
    [scenario],
  );

  const proof = final ?? progress?.proof;
  if (error) return <Screen title={t.notProved}>{error}</Screen>;

  const ways = proof?.lazy?.ways ?? [];
  const hasWarnings = warnings.length + ways.length > 0 || final?.loose.length;
  const sound = hasWarnings ? t.provedWithWarnings : t.proved;
  const proved = ways.some(({ outcome }) => outcome === 'cures') ? t.provedButBlind : sound;
  // A lazy way can still show that the test doesn't hold.
  const triesLazyWays = !final && mayHaveDamage(scenario) && !proof?.lazy;
  const doing = triesLazyWays ? t.tryingLazy : t.varying;

  return (
    <Screen title={final ? (final.holds ? proved : t.notProved) : t.proving}>
      <div className={styles.proof} data-verdict={final && (final.holds ? 'holds' : 'fails')}>
        {proof && <Findings proof={proof} warnings={warnings} isFinal={final !== undefined} />}
        {!final && <Waiting text={proof ? doing : t.grading} progress={progress} />}
      </div>
      {proof && <HandOutLinks mayHandOut={proof.holds && !triesLazyWays} />}
    </Screen>
  );
}

interface FindingsProps {
  readonly proof: ScenarioProof;
  readonly warnings: readonly Translated[];
  readonly isFinal: boolean;
}

function Findings({ proof, warnings, isFinal }: FindingsProps) {
  const t = useStepMessages();
  const translate = useTranslate();
  const { startFails, repairPasses, failures, loose, tried, lazy, lacksPcs } = proof;

  return (
    <ul className={lists.rows}>
      {startFails !== undefined && (
        <>
          <li>
            <StatusMark status={startFails ? 'good' : 'bad'} /> {startFails ? t.startFails : t.startPasses}
          </li>
          <li>
            <StatusMark status={repairPasses ? 'good' : 'bad'} /> {repairPasses ? t.repairPasses : t.repairFails}
          </li>
        </>
      )}
      {[...new Set([...failures, ...warnings].map(translate))].map((text) => (
        <li key={text} className={styles.finding}>
          {text}
        </li>
      ))}
      {lacksPcs && <li className={styles.finding}>{t.lazyUntried}</li>}
      {lazy?.ways.length === 0 && !lacksPcs && (
        <li>
          <StatusMark status="good" /> {t.noLazyWay(lazy.tried)}
        </li>
      )}
      {lazy?.ways.map(({ name, outcome }) => (
        <li key={name.en} className={styles.finding}>
          {t.lazyWay[outcome](translate(name))}
        </li>
      ))}
      {isFinal && tried > 0 && loose.length === 0 && (
        <li>
          <StatusMark status="good" /> {t.noLooseLine(tried)}
        </li>
      )}
      {loose.map(({ line, instead }) => (
        <li key={`${line} ${instead}`} className={styles.finding} data-loose>
          {instead ? t.passesInstead : t.passesWithout} <code>{instead ?? line}</code>
        </li>
      ))}
    </ul>
  );
}
