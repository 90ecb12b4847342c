import ts from 'typescript';
import { code, renderPage, renderTable } from './markdown.ts';
import type { Source } from './source.ts';

/** Descriptions of environment variables, by section. */
const SECTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Variables that you can set': {
    SPLITBRAIN_BASE_IMAGE:
      'The base image for the images that a run builds. Default: `node:24-bookworm-slim`',
    SPLITBRAIN_TOXIPROXY_IMAGE: 'The Toxiproxy image. Default: `ghcr.io/shopify/toxiproxy:2.12.0`',
    SPLITBRAIN_NODE_FILES:
      "Set to `1` to save the nodes' files when a run finds a problem. The files may contain [secrets](containers.md#secrets).",
    SPLITBRAIN_NODE:
      'The settings of one node of the bundled store, as JSON. Set it only to [start a node by hand](../../docker/README.md#start-the-store-by-hand).',
    COMPOSE_PROJECT_NAME:
      'The name of your own compose project. The names that Compose derives from it, such as `shop-db-1`, also work in a run.',
    COMPOSE_API_VERSION:
      'The API version that `docker-compose` 1.29 requests from the Docker engine. If it is set, splitbrain skips its check that the engine supports `docker-compose`.',
    DOCKER_CONFIG:
      "The folder of Docker's `config.json`, from which splitbrain reads the [proxy settings](../install.md#behind-a-proxy). Default: `~/.docker`",
    DOCKER_HOST: "The address of the Docker engine. It also selects that engine's proxy settings.",
    COLUMNS: 'The width of help pages if standard output is not a terminal.',
    NO_COLOR: 'Turns colours off.',
    FORCE_COLOR: 'Turns colours on, even if standard output is not a terminal.',
  },
  'Variables that other programs set': {
    GITHUB_ACTIONS: 'If it is `true`, a night prints an annotation for each failure.',
    GITHUB_STEP_SUMMARY: 'In GitHub Actions, a night appends its table of claims to this file.',
    PATH: 'Determines whether printed commands can start with `splitbrain`.',
    npm_execpath:
      'Indicates that npm started splitbrain, so printed commands can start with `npx`.',
    INIT_CWD: 'The folder in which you ran npm. Printed commands and paths are relative to it.',
    npm_lifecycle_script:
      'Indicates that npm is waiting for splitbrain. If npm is killed, the run stops.',
    _: 'Indicates that `nohup` started splitbrain, which then ignores SIGHUP.',
  },
  'Variables that your programs get': {
    SPLITBRAIN_DATA: 'For a [program that runs as a node](../test-a-node.md): its data folder.',
    SPLITBRAIN_HOST:
      'For a [client command](clients.md#clients-in-other-languages): the host of its node.',
    SPLITBRAIN_PORT: 'For a client command: the port of its node.',
    SPLITBRAIN_SET_NAME:
      'For compose files, client commands and nodes: the value of each [setting](containers.md#settings). `--set reads=local` becomes `SPLITBRAIN_SET_READS=local`.',
    SPLITBRAIN_SECRETS:
      'Only in the Toxiproxy container: the [secrets](containers.md#secrets) that `clean` masks in the logs of a killed run.',
    SPLITBRAIN_VERDICT:
      'For the [`nightly --on-failure`](../schedule-nights.md#with-cron) command: `violation` or `error`.',
    SPLITBRAIN_SENTENCE:
      'For `--on-failure`: the result, such as `violation: 1 new bug: stale-read`.',
    SPLITBRAIN_NEW_FAILURES:
      'For `--on-failure`: the number of new bugs and errors. `0` means that all failures were already known.',
    SPLITBRAIN_PAGE:
      "For `--on-failure`: the absolute path of the night's report. Empty if the night could not start.",
  },
};

export const DESCRIBED_VARIABLES: readonly string[] = Object.values(SECTIONS).flatMap(Object.keys);

/** Writes the reference page of the environment variables. */
export function renderEnvironment(): string {
  return renderPage('Environment variables', [
    'The programs that splitbrain starts inherit its environment, except for WebAssembly nodes.',
    ...Object.entries(SECTIONS).flatMap(([title, variables]) => [
      `## ${title}`,
      renderTable(
        ['variable', 'meaning'],
        Object.entries(variables).map(([name, meaning]) => [code(name), meaning]),
      ),
    ]),
  ]);
}

/** The variables that the product reads from `process.env`. */
export function findReadVariables(source: Source): string[] {
  const uses = source.findNodes('process.env', ts.isPropertyAccessExpression);
  return uses
    .filter((node) => node.getText() === 'process.env')
    .flatMap(({ parent }) => {
      if (ts.isPropertyAccessExpression(parent)) return [parent.name.text];
      if (ts.isElementAccessExpression(parent)) {
        const type = source.checker.getTypeAtLocation(parent.argumentExpression);
        return [type.isStringLiteral() ? type.value : parent.getText()];
      }
      if (ts.isVariableDeclaration(parent) && ts.isObjectBindingPattern(parent.name)) {
        return parent.name.elements.map((element) =>
          (element.propertyName ?? element.name).getText(),
        );
      }
      // The environment is passed on as a whole.
      return [];
    });
}

/** Our own variables that the product names anywhere, such as those that it sets for programs. */
export function findOwnVariables(source: Source): string[] {
  const names = source.files.flatMap(
    ({ text }) => text.match(/(?<!code = ')SPLITBRAIN_\w+/g) ?? [],
  );
  // Only a helper in our own containers gets these.
  const visible = names.filter((name) => !name.startsWith('SPLITBRAIN_CLOCK_'));
  return visible.map((name) => name.replace(/^SPLITBRAIN_SET_.*/, 'SPLITBRAIN_SET_NAME'));
}
