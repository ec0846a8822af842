import type { CommandQuestion } from '../../../course/schema';
import type { ClusterOrder } from '../../../engine/clusters/cluster';
import type { FigureMoment } from '../../../engine/figures/figure-run';
import type { Translated } from '../../../text/translated';
import { articleMessages } from './messages';

/** What a reader wants to type, and where. */
export interface TypingRequest {
  readonly chapter: string;
  /** The chapter's. */
  readonly title: Translated;
  /** The stage of the course that the chapter's commands begin at. */
  readonly after: string;
  /** By default a node that is running. */
  readonly machine?: string;
  readonly command?: string;
  /** The command stays as it is written with every tool set. */
  readonly isLiteral?: boolean;
  /** The cluster is to be as this question describes it. */
  readonly question?: CommandQuestion;
  /** The cluster is to go on from this moment of a figure. */
  readonly moment?: FigureMoment;
}

/** A chapter has a cluster, and so has each of its questions and figures. */
export function sourceOf({
  chapter,
  question,
  moment,
}: Pick<TypingRequest, 'chapter' | 'question' | 'moment'>): string {
  return `chapter/${chapter}/${(question ?? moment?.explainer)?.id ?? ''}`;
}

/** A figure's cluster isn't resumed once it has work in it, because the reader may have chosen another moment. */
export function orderOf(request: TypingRequest): ClusterOrder {
  const { title, question, moment } = request;
  const kind = moment ? 'figure' : question ? 'question' : 'chapter';
  const name = { en: articleMessages.en.clusterOf[kind](title.en), ko: articleMessages.ko.clusterOf[kind](title.ko) };

  return { source: sourceOf(request), name, resumes: !moment };
}
