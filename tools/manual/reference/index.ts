import { cliPage } from './cli';
import { commandsPage } from './commands';
import { drillPartsPage } from './drill-parts';
import { factsPage } from './facts';
import { faultsPage } from './faults';
import { findingsPage } from './findings';
import { labYamlPage } from './lab-yaml';
import { limitsPage } from './limits';
import { realAgentsPage } from './real-agents';
import { realLabsPage } from './real-labs';
import { realTroublesPage } from './real-troubles';
import { reviewRulesPage } from './review-rules';
import { startWorldsPage } from './start-worlds';

/** The generated pages of the manual, by path. */
export const GENERATED_PAGES: Readonly<Record<string, () => string | Promise<string>>> = {
  'docs/reference/cli.md': cliPage,
  'docs/reference/commands.md': commandsPage,
  'docs/reference/drill-parts.md': drillPartsPage,
  'docs/reference/facts.md': factsPage,
  'docs/reference/faults.md': faultsPage,
  'docs/reference/findings.md': findingsPage,
  'docs/reference/lab-yaml.md': labYamlPage,
  'docs/reference/limits.md': limitsPage,
  'docs/reference/real-agents.md': realAgentsPage,
  'docs/reference/real-labs.md': realLabsPage,
  'docs/reference/real-troubles.md': realTroublesPage,
  'docs/reference/review-rules.md': reviewRulesPage,
  'docs/reference/start-worlds.md': startWorldsPage,
};
