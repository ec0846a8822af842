import { stopsOf } from '../../../course/figures';
import type { Explainer } from '../../../course/schema';
import { useTranslate } from '../../messages';
import { InlineCode } from '../../shared/ui/InlineCode';
import { Caption } from '../../student/figure/Caption';
import { ExplainerView } from '../../student/figure/ExplainerView';
import { useFigure } from '../../student/figure/use-figure';

/** A chapter's figure with its two paragraphs. It asks nothing, since a frame stores no progress. */
export function EmbeddedFigure({ explainer }: { explainer: Explainer }) {
  const translate = useTranslate();
  const figure = useFigure(explainer, { initial: stopsOf(explainer)[0]?.value ?? '' });

  return (
    <main className="embed-figure">
      <p>
        <InlineCode text={translate(explainer.story)} />
      </p>
      <ExplainerView figure={figure} />
      <Caption figure={figure} />
    </main>
  );
}
