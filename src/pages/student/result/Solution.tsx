import { useMessages } from '../../messages';
import { Sentence } from '../../shared/cause/CauseCard';
import { RespelledLine } from '../../shared/markdown/CommandLine';
import { openDrillAmong } from '../drills/open-drill';
import { openNewTask } from '../tasks/open-task';
import { Fold } from './Fold';
import { resultMessages } from './messages';
import type { Answer } from './requirements';

/** A task's fixed lesson explains its solution. It says nothing about the student's work, so it is folded with that. */
export default function Solution({ answer }: { answer: Answer }) {
  const t = useMessages(resultMessages);
  const { explanation, solution, source } = answer;
  const isTask = 'kind' in answer;
  // A lab that an earlier release wrote keeps its solution, which cites nothing.
  const isOutdated = isTask && !answer.isOwnKind && !source && solution.length > 0;

  const practise = () => void (isTask ? openNewTask(answer) : openDrillAmong([answer.cause], 'beginner'));

  return (
    <Fold title={solution.length > 0 ? t.solution : t.explanation}>
      <Sentence text={explanation} />
      {isOutdated && <p>{t.outdated}</p>}
      {[...solution.entries()].map(([at, { machine, command }]) => (
        <RespelledLine key={at} machine={machine} text={command} />
      ))}
      {source && <p className="goal-reason">{t.source(source)}</p>}
      <button type="button" className="button" onClick={practise}>
        {isTask ? t.similarTask : t.sameCause}
      </button>
    </Fold>
  );
}
