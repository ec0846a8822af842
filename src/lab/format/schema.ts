import * as z from 'zod/mini';
import { LOCKS } from '../../kernel/locks';
import { TOOL_SETS } from '../../world/tool-set';
import { action } from './action-schema';
import type { behaviour, check, probe } from './check-schema';
import { customersSchema } from './customers-schema';
import { goal, hint } from './goal-schema';
import { LAB_FORMAT } from './highest-format';
import { LIMITS } from './limits';
import { promise } from './promise-schema';
import {
  command,
  field,
  id,
  list,
  machine,
  machineName,
  optional,
  resource,
  shows,
  translated,
  word,
} from './schema-fields';
import { topology } from './site/schema';
import { trial } from './trial-schema';
import { WEAKNESS_IDS } from './weakness-ids';

/** The schema of `lab.yaml`. Editors and error messages take each field's description from here, and from the schemas of its parts. */

const weakness = z.enum(WEAKNESS_IDS);

const tolerance = z.strictObject({
  weakness: field(weakness, { en: 'Its id.', ko: '약점의 id입니다.' }),
  resource: z.optional(resource),
  on: optional(list(machine, 1), {
    en: 'Only on these machines. A weakness that names no machine is tolerated all the same.',
    ko: '이 머신에서만 허용합니다. 특정 머신을 가리키지 않는 약점은 이 값과 관계없이 허용합니다.',
  }),
  untilReboot: optional(z.boolean(), {
    en: 'With selinux-not-enforcing: only setenforce 0, which a reboot ends.',
    ko: 'selinux-not-enforcing에 씁니다. 재부팅하면 풀리는 setenforce 0만 허용합니다.',
  }),
});

const symptom = z.strictObject({
  at: field(z.enum(['start', 'end']), {
    en: 'Before the solution (start) or after it (end).',
    ko: '풀이 전(start) 또는 풀이 후(end)입니다.',
  }),
  machine,
  run: command,
  shows,
});

const range = z
  .strictObject({
    from: field(z.int(), { en: 'The least whole number.', ko: '가장 작은 정수입니다.' }),
    to: field(z.int(), {
      en: 'The greatest whole number; not less than from.',
      ko: '가장 큰 정수입니다. from 이상이어야 합니다.',
    }),
  })
  .check(z.refine(({ from, to }) => from <= to, { path: ['to'] }));

export const variablesSchema = z.record(
  z.string().check(z.regex(/^[A-Za-z]\w{0,40}$/)),
  z.union([
    z.strictObject({
      oneOf: field(list(word, 1), {
        en: 'Values to draw one from, each up to 64 characters.',
        ko: '이 중 하나를 뽑습니다. 각각 64자까지 씁니다.',
      }),
    }),
    range,
  ]),
);

const handout = z.strictObject({
  from: field(z.string(), {
    en: "Its path in the lab's folder: files/httpd.conf.",
    ko: '실습 폴더 안의 경로입니다. 예: files/httpd.conf',
  }),
  machine: optional(machineName, {
    en: 'The machine that gets it, for a text file only. Without one it is a download beside the text.',
    ko: '파일을 둘 머신이며 텍스트 파일에만 씁니다. 없으면 본문 옆에서 내려받는 파일이 됩니다.',
  }),
  to: optional(z.string().check(z.regex(/^\//)), {
    en: 'Its whole path there, from /; default: its name in /root.',
    ko: '머신에서 /로 시작하는 전체 경로입니다. 기본값은 /root 아래의 같은 이름입니다.',
  }),
  mode: optional(z.string().check(z.regex(/^[0-7]{3,4}$/)), {
    en: "Its permissions in octal, in quotes: '755'.",
    ko: "따옴표로 감싼 8진수 권한입니다. 예: '755'",
  }),
});

export const labSchema = z.strictObject({
  id: field(z.string().check(z.regex(/^[a-z0-9-]+$/), z.maxLength(100)), {
    en: "The folder's name: lower-case letters, digits and hyphens.",
    ko: '폴더 이름입니다. 영문 소문자, 숫자, 하이픈을 씁니다.',
  }),
  format: optional(z.int().check(z.minimum(1), z.maximum(LAB_FORMAT)), {
    en: 'A new lab needs none. Leave it in a lab that has results, because it is part of the revision. A number below 6 makes false the default of `enforcesLabels`, and one below 8 that of `noWorse.strict`.',
    ko: '새 실습에는 쓰지 않습니다. 리비전의 일부이므로 결과가 있는 실습에서는 지우지 마십시오. 값이 6보다 작으면 `enforcesLabels`의 기본값이, 8보다 작으면 `noWorse.strict`의 기본값이 false가 됩니다.',
  }),
  grading: optional(z.int().check(z.minimum(1), z.maximum(LAB_FORMAT)), {
    en: 'Not needed. It counts in place of `format` if it is higher.',
    ko: '쓰지 않아도 됩니다. `format`보다 크면 `format` 대신 이 값을 따릅니다.',
  }),
  exercise: optional(z.string(), {
    en: 'The exercise of the course (ex01) or the place in a series. Built-in labs are listed in this order, except on the Course page.',
    ko: '과정의 연습 번호(ex01)나 시리즈의 순서입니다. 내장 실습은 과정 페이지를 제외하면 이 순서로 나열됩니다.',
  }),
  title: field(translated, { en: 'Its name in the list of labs.', ko: '실습 목록에 보이는 이름입니다.' }),
  duration: optional(z.int().check(z.minimum(1), z.maximum(LIMITS.seconds / 60)), {
    en: 'The minutes that a student is expected to need. It is shown in the list of labs, and is no time limit.',
    ko: '예상 소요 시간(분)입니다. 실습 목록에 표시되며, 제한 시간은 아닙니다.',
  }),
  subject: optional(z.enum(['cluster', 'fencing', 'storage', 'hypervisor']), {
    en: 'cluster, fencing, storage or hypervisor. The topology opens on that subject, unless a lock hides it. storage is shown only with Details on.',
    ko: '구성도가 처음에 보여 줄 주제(cluster, fencing, storage, hypervisor)입니다. 잠금으로 가려진 경우는 제외합니다. storage는 자세히 보기를 켰을 때만 보입니다.',
  }),
  difficulty: optional(z.enum(['beginner', 'intermediate', 'advanced']), {
    en: 'beginner, intermediate or advanced. The list of labs shows only the last two.',
    ko: '난이도(beginner, intermediate, advanced)입니다. 실습 목록에는 뒤의 두 가지만 표시됩니다.',
  }),
  world: field(z.string(), {
    en: "A start world (bare, ready, after-first-cluster …), or an exported world in the lab's folder (start.json.gz).",
    ko: '시작 월드(bare, ready, after-first-cluster …) 또는 실습 폴더에 내보낸 월드(start.json.gz)입니다.',
  }),
  topology: optional(topology, {
    en: 'Your own machines, networks and disks in place of those of the world bare or ready.',
    ko: 'bare 또는 ready 월드의 머신, 네트워크, 디스크를 직접 정합니다.',
  }),
  after: optional(z.string(), {
    en: 'A lab whose solution is played before this one begins. Its machines replace those of world.',
    ko: '이 실습을 시작하기 전에 풀이를 실행해 둘 실습입니다. world 대신 그 실습의 머신을 씁니다.',
  }),
  machines: field(list(machine, 1).check(z.maxLength(32)), {
    en: 'The machines that students work on, first the one whose terminal opens. The others of the world have terminals too.',
    ko: '학생이 작업할 머신입니다. 첫 머신의 터미널이 먼저 열립니다. 여기에 없는 머신에도 터미널은 있습니다.',
  }),
  variables: optional(variablesSchema, {
    en: 'Values that differ by student; {{name}} stands for one in lab.yaml, texts, scripts and handed-out files. Names have letters, digits and _, and begin with a letter.',
    ko: '학생마다 다른 값입니다. lab.yaml, 본문, 스크립트, 나누어 주는 파일에서 {{name}}으로 씁니다. 이름은 영문자로 시작하며 숫자와 _도 쓸 수 있습니다.',
  }),
  files: optional(list(handout), {
    en: 'Files that are handed out, before before.sh is typed.',
    ko: 'before.sh를 실행하기 전에 나누어 주는 파일입니다.',
  }),
  aged: optional(list(z.enum(['logs', 'times', 'checkpoints', 'backups'])), {
    en: "The traces of before.sh that are removed, before the faults: logs (system and cluster logs keep only its warnings, errors and kernel messages), times (of files on the machines' own disks), checkpoints (CIB checkpoints and scheduler inputs), backups (of firewalld, LVM and targetcli).",
    ko: 'faults를 주입하기 전에 지울 before.sh의 흔적입니다. logs(시스템과 클러스터 로그에 경고, 오류, 커널 메시지만 남김), times(머신 자체 디스크의 파일 시각), checkpoints(CIB 체크포인트와 스케줄러 입력), backups(firewalld, LVM, targetcli의 백업)',
  }),
  faults: optional(list(action), {
    en: 'What is broken when the lab begins, after before.sh.',
    ko: 'before.sh 다음에 주입해 두는 장애입니다.',
  }),
  minutes: optional(z.number().check(z.positive(), z.maximum(LIMITS.seconds / 60)), {
    en: 'A time limit on the simulated clock: the machines are graded as they are when it ends. An exam on a class server has its own time instead.',
    ko: '시뮬레이션 시계 기준의 제한 시간(분)입니다. 끝나는 순간의 상태로 채점합니다. 수업 서버의 시험에서는 서버가 정한 시간을 따릅니다.',
  }),
  freeWaits: optional(z.boolean(), {
    en: "The time limit doesn't run while a command keeps the student waiting.",
    ko: '명령이 끝나기를 기다리는 동안에는 제한 시간이 줄지 않습니다.',
  }),
  enforcesLabels: optional(z.boolean(), {
    en: 'SELinux denies web and database servers the files that have a wrong label. The default is true.',
    ko: 'SELinux가 레이블이 맞지 않는 파일에 대한 웹 서버와 데이터베이스 서버의 접근을 거부합니다. 기본값은 true입니다.',
  }),
  tools: optional(z.enum(TOOL_SETS), {
    en: 'course (pcs 0.11.5, Pacemaker 2.1.5) or current (pcs 0.12, Pacemaker 3.0): the lab is set up and done with these tools only. Without it, students choose.',
    ko: 'course(pcs 0.11.5, Pacemaker 2.1.5) 또는 current(pcs 0.12, Pacemaker 3.0)입니다. 실습의 준비와 진행에 이 버전만 사용합니다. 생략하면 학생이 선택합니다.',
  }),
  gradeAfterRestart: optional(z.boolean(), {
    en: 'Goals are graded only when the student has finished or time is up, after all machines but the host were switched off and on. A check with beforeRestart sees the machines as the student left them. There are no hints.',
    ko: '학생이 끝내거나 시간이 다 되었을 때 호스트를 제외한 모든 머신의 전원을 껐다 켠 뒤에만 채점합니다. beforeRestart가 있는 검사는 학생이 남긴 상태 그대로의 머신을 확인합니다. 힌트는 없습니다.',
  }),
  passMark: optional(z.number().check(z.positive(), z.maximum(100)), {
    en: 'The percentage of the points that passes the lab. With it, only guards are required by default.',
    ko: '합격에 필요한 점수의 비율(%)입니다. 이 값이 있으면 기본적으로 guard만 필수입니다.',
  }),
  topics: optional(
    list(
      z.strictObject({
        id,
        title: field(translated, { en: 'Its name in the score.', ko: '점수표에 보이는 이름입니다.' }),
      }),
      1,
    ),
    { en: 'Groups of goals. The score is shown for each.', ko: '목표를 묶는 주제입니다. 주제별로 점수를 보여 줍니다.' },
  ),
  locked: optional(list(z.enum(LOCKS)), {
    en: `Aids that students can't use: ${LOCKS.join(', ')}.`,
    ko: `학생이 쓸 수 없게 잠글 기능입니다: ${LOCKS.join(', ')}`,
  }),
  edition: optional(z.literal('student'), {
    en: 'Marks a copy without solutions. It is written when the lab is packed for students.',
    ko: '풀이를 뺀 사본이라는 표시입니다. 학생용으로 묶을 때 자동으로 기록됩니다.',
  }),
  part: optional(
    z.strictObject({
      of: field(z.string(), { en: 'The id of the lab with the steps.', ko: '단계가 있는 실습의 id입니다.' }),
      kind: field(z.enum(['slides', 'exercise']), { en: 'slides or exercise.', ko: 'slides 또는 exercise입니다.' }),
      position: field(z.int(), { en: 'Its place among the parts, from 0.', ko: '0부터 세는 순서입니다.' }),
    }),
    {
      en: 'Marks the slides or the exercise of a step. It is written when a lab with steps is read.',
      ko: '단계의 슬라이드나 연습이라는 표시입니다. 단계가 있는 실습을 읽을 때 자동으로 기록됩니다.',
    },
  ),
  goals: field(list(goal, 1), { en: 'What students are to reach.', ko: '학생이 이루어야 할 목표입니다.' }),
  hints: optional(list(hint), {
    en: 'Help for each goal, trial and promise.',
    ko: '목표와 시험, 보장 조건별 힌트입니다.',
  }),
  unaided: optional(z.boolean(), {
    en: 'No causes are shown during the work, and no hints unless you write some. If you do, the diagnosis may add its own.',
    ko: '작업 중에 원인을 알려 주지 않고, 직접 쓴 힌트가 없으면 힌트도 주지 않습니다. 힌트를 쓰면 진단이 만든 힌트도 나올 수 있습니다.',
  }),
  customers: optional(customersSchema, {
    en: "How customers use the lab's shop over HTTP. A promise with keepsOrders needs them.",
    ko: '고객이 실습의 쇼핑몰을 HTTP로 이용하는 방법입니다. keepsOrders가 있는 보장 조건에 필요합니다.',
  }),
  promises: optional(list(promise), {
    en: "What must hold under which faults. The trials are derived from the student's cluster.",
    ko: '어떤 장애에서 무엇이 유지되어야 하는지 정하는 보장 조건입니다. 시험은 학생의 클러스터에 맞추어 만들어집니다.',
  }),
  staged: optional(z.boolean(), {
    en: 'The promises open one at a time, in their order, as the earlier ones are kept. Each needs keepsOrders.',
    ko: '앞의 보장 조건을 지키면 다음 보장 조건이 순서대로 하나씩 열립니다. 모든 보장 조건에 keepsOrders가 있어야 합니다.',
  }),
  exam: optional(list(trial), {
    en: "Scripted trials on copies of the student's cluster, for what no promise can say.",
    ko: '학생 클러스터의 복사본에 장애를 일으키는 시험입니다.',
  }),
  trialPenalty: optional(z.number().check(z.positive(), z.maximum(100)), {
    en: 'The percentage of the earned points that is withheld until every trial with the weight 0 has passed, such as weaknesses.',
    ko: 'weaknesses처럼 배점이 0인 시험을 모두 통과하기 전까지 얻은 점수에서 빼는 비율(%)입니다.',
  }),
  tolerated: optional(z.union([z.literal('all'), list(z.union([weakness, tolerance]))]), {
    en: 'The weaknesses that students may leave besides those of the start (docs/reference/weaknesses.md), or all. passMark, gradeAfterRestart and noWorse rule out a list. With all, a lab without exam, promises or stillWorks has no test.',
    ko: '시작 상태에 있던 것 외에 학생이 남겨도 되는 약점(docs/reference/weaknesses.md) 또는 all입니다. passMark, gradeAfterRestart, noWorse가 있으면 목록을 쓸 수 없습니다. all이면 exam, promises, stillWorks가 없는 실습에는 시험이 없습니다.',
  }),
  exempt: optional(list(z.string().check(z.minLength(1))), {
    en: 'The prover skips each mutant of the solution whose change, as it is printed, contains one of these texts. “without COMMAND” lets a step go unchecked, with a warning. “broken NAME” lets a service stay down.',
    ko: '풀이의 변형 가운데, 출력되는 변경 내용에 이 글이 들어 있는 것은 검증하지 않습니다. “without 명령”이라고 쓰면 그 단계를 확인하는 목표가 없어도 경고만 합니다. “broken 이름”은 그 서비스가 중단된 채로 남는 것을 허용합니다.',
  }),
  symptoms: optional(list(symptom), {
    en: 'What the text promises that students see; the prover looks.',
    ko: '본문이 보인다고 한 출력입니다. 검증할 때 확인합니다.',
  }),
});

export type LabFile = z.infer<typeof labSchema>;
export type Trace = NonNullable<LabFile['aged']>[number];
export type Difficulty = NonNullable<LabFile['difficulty']>;
export type StageSubject = NonNullable<LabFile['subject']>;
export type TopologyFile = z.infer<typeof topology>;
export type GoalFile = z.infer<typeof goal>;
export type BehaviourFile = z.infer<typeof behaviour>;
export type CheckFile = z.infer<typeof check>;
export type TrialFile = z.infer<typeof trial>;
export type ActionFile = z.infer<typeof action>;
export type ProbeFile = z.infer<typeof probe>;
export type HandoutFile = z.infer<typeof handout>;
export type VariablesFile = z.infer<typeof variablesSchema>;
