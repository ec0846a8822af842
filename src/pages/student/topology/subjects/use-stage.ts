import { useEffect } from 'react';
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { StageSubject } from '../../../../lab/format/schema';
import type { StageRequest } from '../../../../views/stage/stage-view';
import { activityStore } from '../../../shared/state/activity';
import { engine } from '../../../shared/state/engine';
import { useLabModes } from '../../../shared/state/lab-modes';
import { sessionActions, useSession } from '../../../shared/state/session';
import { useSettings } from '../../../shared/state/settings';
import { useStageLevel } from '../stage-level';
import { useVisibleView } from '../use-visible-view';
import { subjectAt } from './offered';

type Choice = Partial<Pick<StageRequest, 'subject' | 'reboot'>>;

export interface Stage extends Pick<StageRequest, 'subject' | 'reboot'> {
  /** Drills and exams show only the cluster. */
  readonly isOffered: boolean;
  readonly canReboot: boolean;
  /** Null until the engine has answered. */
  readonly shown: PublicView['stage'];
}

const useChoice = activityStore<Choice>(() => ({}));

export function chooseStage(choice: Choice): void {
  useChoice.setState(choice);
  sessionActions.select(null);
}

/** What the stage shows: the learner's choice, or else the lab's subject. The engine is asked to keep it up to date. */
export function useStage(): Stage {
  const choice = useChoice();
  const language = useSettings((settings) => settings.language);
  const isOffered = useSession(({ view }) => view.policy.showsSettings);
  const labSubject = useSession(({ view }) => view.labs.find(({ id }) => id === view.labId)?.subject);
  const labWithModes = useSession(({ view }) => (view.lab?.hasChallenge ? view.lab.id : ''));
  const isChallenge = useLabModes((modes) => entryOf(modes, labWithModes) === 'challenge');
  const isPlaying = useSession(({ view }) => view.playback !== null);
  const level = useStageLevel();

  const chosen: StageSubject = (isOffered && (choice.subject ?? labSubject)) || 'cluster';
  const subject = subjectAt(level, chosen);
  const canReboot = isOffered && !isChallenge && !isPlaying;
  const reboot = canReboot ? choice.reboot : undefined;
  useEffect(() => {
    if (subject === 'cluster' && !reboot) return;
    void engine().ask('stage', { subject, language, reboot });
    return () => void engine().ask('stage', null);
  }, [subject, language, reboot]);

  const answer = useVisibleView(({ view }) => view.stage);
  const isAnswered = answer?.request.subject === subject && answer.request.reboot?.machine === reboot?.machine;
  return { subject, reboot, isOffered, canReboot, shown: isAnswered ? answer : null };
}
