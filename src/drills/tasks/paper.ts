/** The text of an exam's paper. */
import { inBoth, type Translated } from '../../text/translated';
import type { Exam } from './draw-exam';
import { POINTS } from './goals';
import { textOf } from './task';
import { appendixOf, paragraphs, requestOf } from './text';

export const PASS_MARK = 70;

export const TITLE = { ko: '시험', en: 'Exam' };
export const FAULT_TITLE = { ko: '클러스터 수리', en: 'Repair the cluster' };

const FAULT_REQUEST = {
  ko: '최근의 어떤 변경 때문에 {{service}}의 다음 페일오버가 제대로 되지 않을 수 있습니다. 원인을 찾아 고치십시오. 노드가 다운되어도 서비스가 복구되어야 하고, 어느 노드든 서비스를 넘겨받을 수 있어야 합니다.',
  en: 'A recent change has put the next failover of the {{service}} at risk. Find it and repair it. The service must survive the crash of its node, and every node must be able to take it over.',
};

const FIRST = {
  ko: '**이 과제를 먼저 하십시오. 이 변경이 적용될 때까지 서비스를 중단하거나 옮기면 안 됩니다.** 그 뒤에는 중단해도 됩니다.',
  en: '**Do this first: until this change is in effect, the service must not stop or move.** After that, outages are allowed.',
};

const SCORING = {
  ko: `과제의 핵심을 해결하면 부분 점수를 받을 수 있습니다. 클러스터를 수리하지 못해도 다른 과제의 점수는 인정됩니다. 규칙을 어기면 합격할 수 없고, 최고 점수가 ${POINTS}점 낮아집니다.`,
  en: `A task can earn partial points once its main part works, and keeps its points even if you don't repair the cluster. If you break a rule, you can't pass, and the highest score is ${POINTS} points lower.`,
};

/** A class's paper leaves the time to the page, since the instructor may change it. */
export function paperOf({ tasks, minutes }: Exam, isForClass: boolean): Translated {
  const limit = isForClass
    ? { ko: '', en: '' }
    : {
        ko: `제한 시간은 시험을 시작한 때부터 **${minutes}분**입니다. `,
        en: `The time limit is **${minutes} minutes** from when you begin. `,
      };
  const heading = (at: number, title: Translated) => inBoth((language) => `## ${at + 1}. ${title[language]}`);
  const count = tasks.length + 1;
  const lead = {
    ko: `# ${TITLE.ko}\n\n${limit.ko}과제는 ${count}개, 배점은 각 ${POINTS}점이고 **${PASS_MARK}%** 이상이면 합격입니다. 힌트는 없으며, 매뉴얼 페이지는 볼 수 있습니다. 시스템 정보와 규칙은 맨 끝에 있습니다. ${SCORING.ko} 다시 응시하면 그 사실이 결과에 기록됩니다.`,
    en: `# ${TITLE.en}\n\n${limit.en}Each of the ${count} tasks is worth ${POINTS} points, and **${PASS_MARK}%** passes. There are no hints. Manual pages are available. The system and the rules are described at the end. ${SCORING.en} If you sit this exam again, your result says so.`,
  };

  return paragraphs(
    lead,
    ...tasks.flatMap((task, at) => [heading(at, task.kind.title), requestOf(task), ...(at === 0 ? [FIRST] : [])]),
    heading(tasks.length, FAULT_TITLE),
    textOf(tasks[0], FAULT_REQUEST),
    appendixOf(tasks[0]),
  );
}
