import { CLUSTERS, type ClusterId } from '../../../lab/worlds/practice-clusters';
import { useMessages, useTranslate } from '../../messages';
import { parseBlocks } from '../../shared/markdown/blocks';
import { RespelledLine } from '../../shared/markdown/CommandLine';
import { Blocks } from '../../shared/markdown/Prose';
import { useSession } from '../../shared/state/session';
import { OVERVIEW } from '../lab/steps/navigation';
import { StepPlayer } from '../lab/steps/StepPlayer';
import { useKeptState } from '../lab/use-kept-state';
import { sandboxMessages } from './messages';
import { SUGGESTIONS } from './suggestions';

function Text({ markdown }: { markdown: string }) {
  return <Blocks blocks={parseBlocks(markdown)} />;
}

/** What a practice cluster is, and then one thing to try at a time. */
export function SuggestionCards({ cluster }: { cluster: ClusterId }) {
  const t = useMessages(sandboxMessages);
  const translate = useTranslate();
  const hasWork = useSession(({ view }) => view.hasWork);
  const [open, setOpen] = useKeptState(`${cluster} suggestion`, OVERVIEW);

  const about = CLUSTERS[cluster];
  const overview = {
    title: translate(about.title),
    content: <Text markdown={`${translate(about.text)}\n\n${t.more}`} />,
  };
  const steps = SUGGESTIONS[cluster].map(({ title, text, machine, command }) => ({
    title: translate(title),
    content: (
      <>
        <Text markdown={translate(text)} />
        <RespelledLine machine={machine} text={command} />
        <div className="goal-reason">{hasWork && <Text markdown={t.independent} />}</div>
      </>
    ),
  }));

  return <StepPlayer overview={overview} steps={steps} open={open} onOpen={setOpen} />;
}
