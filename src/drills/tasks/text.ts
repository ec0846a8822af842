/** The Markdown of a task, and the parts that an exam's paper shares with it. */
import { inBoth, joined, type Translated } from '../../text/translated';
import { BASES } from '../bases';
import { PACEMAKER } from '../ticket';
import { APPENDIX_HEADINGS } from './appendix-headings';
import { allOf, liveConditionOf, siteOfTask, type Task, textOf } from './task';

const NO_OUTAGE = {
  ko: '**서비스는 운영 중입니다. 한순간도 중단하거나 옮기지 말고, 변경을 바로 적용하십시오.**',
  en: '**The service is in use. Put the change into effect without stopping or moving it, even for a moment.**',
};

const RULES = {
  ko: `## ${APPENDIX_HEADINGS.grading.ko}

**끝내고 채점하기**를 누르면 복사본에서 모든 머신을 재시작하여 요청대로 동작하는지 시험하고, 서비스를 실행하는 노드를 다운시켜 봅니다. 방법은 자유이지만 다음을 지켜야 합격합니다.

- 요청에 다른 말이 없으면, 변경은 지금 적용되고 앞으로도 유지되어야 합니다.
- 서비스와 그 데이터를 보존합니다. 과제에 필요 없는 그 밖의 변경은 해가 없으면 감점하지 않습니다.
- 펜싱, 쿼럼, 모니터링, SELinux, 방화벽을 약화하지 않습니다. 포트는 필요한 것만 엽니다.
- 노드를 쉬게 하거나 리소스를 옮기는 등 시험 삼아 바꾼 것은 모두 되돌리고, 모든 노드에서 클러스터가 실행되고 서비스가 동작하는 상태로 끝냅니다.`,
  en: `## ${APPENDIX_HEADINGS.grading.en}

**Finish and grade** restarts a copy of all machines, tries what was asked, and crashes the node that runs the service. Any method counts, but to pass you must:

- put each change into effect now and for good, unless its request says otherwise;
- keep the service and its data (other changes that no task needs cost nothing unless they do harm);
- not weaken fencing, quorum, monitoring, SELinux or the firewalls, and open only the ports that are needed;
- put back whatever you changed only as a test, such as taking a node out of service or moving a resource, and finish with the service up and the cluster running on every node.`,
};

export const paragraphs = (...parts: readonly Translated[]): Translated =>
  inBoth((language) => `${parts.map((part) => part[language].trim()).join('\n\n')}\n`);

export const requestOf = (task: Task): Translated => textOf(task, joined(...allOf(task, 'request')));

/** The site and the rules. */
export function appendixOf(task: Task): Translated {
  const { summary } = BASES[task.base];
  const nodes = siteOfTask(task).nodes.toSorted().join(', ');
  const system = {
    ko: `## ${APPENDIX_HEADINGS.system.ko}

${summary.ko} 이 서비스({{service}})의 리소스 그룹은 \`{{group}}\`입니다. Dummy 리소스가 있다면 다른 애플리케이션을 대신하는 것입니다.

| 항목 | 내용 |
|---|---|
| 노드 | ${nodes} |
${PACEMAKER.rows.ko}
| 추가 저장소 | \`highavailability\`, \`resilientstorage\` |`,
    en: `## ${APPENDIX_HEADINGS.system.en}

${summary.en} This service, the {{service}}, is the resource group \`{{group}}\`. Any Dummy resources stand in for other applications.

| item | details |
|---|---|
| Nodes | ${nodes} |
${PACEMAKER.rows.en}
| More packages | the repositories \`highavailability\` and \`resilientstorage\` |`,
  };
  return paragraphs(textOf(task, system), RULES);
}

export function taskText(task: Task): Translated {
  const heading = inBoth((language) => `# ${task.kind.title[language]}`);
  return paragraphs(heading, requestOf(task), ...(liveConditionOf(task) ? [NO_OUTAGE] : []), appendixOf(task));
}
