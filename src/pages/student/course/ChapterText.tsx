import { type MouseEvent, useEffect, useMemo, useState } from 'react';
import { blocksOf } from '../../../course/blocks';
import { GLOSSARY } from '../../../course/glossary';
import type { Block, Chapter, Entry, Term } from '../../../course/schema';
import { termLinker } from '../../../course/term-links';
import type { FigureMoment } from '../../../engine/figures/figure-run';
import type { Language } from '../../../text/translated';
import { useMessages, useTranslate } from '../../messages';
import Markdown from '../../shared/markdown/Markdown';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { openTerminal } from '../article/chapter-terminal';
import { ChapterFigure } from '../figure/ChapterFigure';
import { prefetchWorld } from '../offline/prefetch-world';
import { AnnotatedOutput } from './AnnotatedOutput';
import { Commands, type Typist } from './Commands';
import { Comparison } from './Comparison';
import { DiagramFigure } from './DiagramFigure';
import { Definition } from './Glossary';
import { courseMessages } from './messages';
import { openingOf, useIsOpening } from './opening';
import { QuestionCard } from './QuestionCard';
import { useChapter } from './route';
import { useSection } from './use-section';

interface Props {
  readonly entry: Entry;
  /** It is read beside a running lab, whose machines it leaves alone. */
  readonly isReference?: boolean;
  /** The section that a link asked for. */
  readonly section?: string;
}

/** The part of a chapter that is read: prose, diagrams, commands with their output, common mistakes and the summary. */
export function ChapterText({ entry, isReference = false, section }: Props) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const { chapter, outputs } = useChapter(entry);
  const { after, text, mistakes, summary } = chapter;
  const prose = useMemo(() => linkedProse(chapter, language), [chapter, language]);
  const blocks = blocksOf(chapter);
  const isOpening = useIsOpening();
  const textRef = useSection(blocks, section);
  const [term, setTerm] = useState<Term>();
  const hasCommands = text.some((block) => 'type' in block || 'show' in block || 'compare' in block);
  const shown: readonly Block[] = text.filter((block) => 'show' in block);
  const compared: readonly Block[] = text.filter((block) => 'compare' in block);

  useEffect(() => {
    if (hasCommands && !isReference) prefetchWorld(`after-${after}`);
  }, [hasCommands, isReference, after]);

  const place = { chapter: entry.id, title: entry.title, after };
  const typist: Typist | undefined = isReference ? undefined : (typing) => void openTerminal({ ...place, ...typing });

  const goOnFrom = (moment: FigureMoment) => void openTerminal({ ...place, moment });

  /** Shows a definition in place, so that readers don't lose their position. */
  const showDefinition = (event: MouseEvent) => {
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    const clicked = GLOSSARY.find(({ id }) => link?.getAttribute('href') === `#course=glossary/${id}`);
    if (!clicked || isReference) return;
    event.preventDefault();
    setTerm(clicked);
  };

  const contentOf = (block: Block) => {
    if ('type' in block) return <Commands script={block.type} typist={typist} />;
    if ('diagram' in block) return <DiagramFigure diagram={block} />;
    if ('figure' in block) {
      const explainer = chapter.explainers.find(({ id }) => id === block.figure);
      return (
        explainer && (
          <ChapterFigure
            key={explainer.id}
            explainer={explainer}
            isReference={isReference}
            onTerminal={isReference ? undefined : goOnFrom}
          />
        )
      );
    }
    if ('question' in block) {
      if (isReference) return null;

      return (
        <div data-question-id={block.question}>
          <h3>{t.beforeReadingOn}</h3>
          {/* The commands that follow need the cluster as the reader has built it. */}
          <QuestionCard entry={entry} id={block.question} onTerminal={({ machine }) => typist?.({ machine })} />
        </div>
      );
    }
    if ('show' in block) {
      return (
        <>
          <Commands script={block.show} typist={typist} />
          <AnnotatedOutput output={outputs.text[shown.indexOf(block)] ?? ''} notes={block.notes} />
        </>
      );
    }
    if ('compare' in block) {
      return (
        <>
          <Commands script={block.compare} typist={typist} isLiteral />
          <Comparison outputs={outputs.compared?.[compared.indexOf(block)] ?? []} />
        </>
      );
    }
    if ('slides' in block) {
      return (
        <details className="course-aside">
          <summary>{t.slidesNote}</summary>
          <Markdown text={translate(block.slides)} />
        </details>
      );
    }
    return <Markdown text={prose.get(block) ?? ''} />;
  };

  return (
    <div ref={textRef} className="course-text" onClickCapture={showDefinition}>
      {(isOpening ? openingOf(blocks) : blocks).map((block, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a chapter's blocks never change
        <div key={at}>{contentOf(block)}</div>
      ))}
      {!isOpening && (
        <>
          <h3>{t.mistakes}</h3>
          <Markdown text={prose.get(mistakes) ?? ''} />
          <div className="course-summary">
            <h3>{t.summary}</h3>
            <Markdown text={prose.get(summary) ?? ''} />
          </div>
        </>
      )}
      {term && (
        <Dialog className="course-definition" title={translate(term.name)} close={() => setTerm(undefined)}>
          <Definition term={term} current={entry} />
        </Dialog>
      )}
    </div>
  );
}

/** The Markdown of each prose block, with links to the glossary. */
function linkedProse({ text, mistakes, summary }: Chapter, language: Language): Map<Block, string> {
  const link = termLinker(language);
  const blocks = [...text.filter((block) => 'en' in block), mistakes, summary];
  return new Map(blocks.map((block) => [block, link(block[language])]));
}
