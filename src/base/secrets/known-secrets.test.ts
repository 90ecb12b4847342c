import { afterEach, beforeEach, expect, test, vi } from 'vitest';

/** The list lasts as long as its module. */
let known: typeof import('./known-secrets.ts');
beforeEach(async () => {
  vi.resetModules();
  known = await import('./known-secrets.ts');
});
afterEach(() => vi.unstubAllEnvs());

const variable = (name: string) => `\${${name}}`;

test('a message is masked with the secrets of stores and those of this process', () => {
  vi.stubEnv('CLIENT_TOKEN', 'only-in-the-shell');
  vi.stubEnv('EDITOR', 'not-a-secret');
  known.rememberSecrets([['ADMIN', 'given-to-the-store']]);
  expect(known.maskKnownSecrets('only-in-the-shell not-a-secret given-to-the-store')).toBe(
    `${variable('CLIENT_TOKEN')} not-a-secret ${variable('ADMIN')}`,
  );
});

test('of an inherited URL only the password is masked, and a trivial value is not', () => {
  vi.stubEnv('DB_URL', 'pg://me:made-up-1@db/x');
  vi.stubEnv('TOKEN', '1');
  expect(known.maskKnownSecrets('1 try of pg://me:made-up-1@db/x')).toBe(
    `1 try of pg://me:${variable('DB_URL_PASSWORD')}@db/x`,
  );
});

test("a value has the name that the store's list gives it last", () => {
  vi.stubEnv('DB_PASSWORD', 'made-up-1');
  known.rememberSecrets([
    ['POSTGRES_PASSWORD', 'made-up-1'],
    ['DB_PASSWORD', 'made-up-1'],
  ]);
  expect(known.maskKnownSecrets('made-up-1')).toBe(variable('DB_PASSWORD'));
});

test.each([
  [`Basic ${btoa('app:made<up>&1')}`, `Basic ${variable('A_TOKEN_IN_BASE64')}`],
  ['<a>made&lt;up&gt;&amp;1</a>', `<a>${variable('A_TOKEN')}</a>`],
  ['"made\\u003cup\\u003e\\u00261"', `"${variable('A_TOKEN')}"`],
])('the encoded secret in %s is masked, and can be read back', (printed, saved) => {
  vi.stubEnv('A_TOKEN', 'made<up>&1');
  expect(known.maskKnownSecrets(printed)).toBe(saved);
  expect(known.unmaskSecrets(saved)).toBe(printed);
});

test("a log keeps its times, and Docker's time in a long line hides no secret", () => {
  vi.stubEnv('PIN_PASSWORD', '2026');
  vi.stubEnv('A_TOKEN', 'made-up-token');
  const time = '2026-01-02T03:04:05.123456789Z ';
  expect(known.maskStampedLine(`${time}2026 made-u${time}p-token`)).toBe(
    `${time}${variable('PIN_PASSWORD')} ${variable('A_TOKEN')}`,
  );
});

test("a message keeps its shape, its type, and an operation's key and value", () => {
  vi.stubEnv('A_PASSWORD', 'write');
  vi.stubEnv('B_PASSWORD', '4711');
  vi.stubEnv('A_TOKEN', 'made"up-token');
  const kept = { type: 'write', key: '4711', value: 4711, write: true };
  const sent = { ...kept, pin: '4711', auth: { key: 'made"up-token' } };
  expect(JSON.parse(known.maskMessage(JSON.stringify(sent)))).toEqual({
    ...kept,
    pin: variable('B_PASSWORD'),
    auth: { key: variable('A_TOKEN') },
  });
});

test('our own sentences keep their words and paths', () => {
  vi.stubEnv('A_PASSWORD', 'postgres');
  vi.stubEnv('A_TOKEN', 'made-up-token');
  known.rememberSecrets([['DATA', 'var/lib/store']]);
  expect(known.maskOwnText('postgres/var/lib/store.yaml:3: made-up-token')).toBe(
    `postgres/var/lib/store.yaml:3: ${variable('A_TOKEN')}`,
  );
});

test.each([
  ['API_TOKEN_STAGING', '#'],
  ['DB_PASS_2', '#'],
  ['STRIPE_KEY_LIVE', '#'],
  ['authTokenProd', '#'],
  ['JDBC_URL', 'jdbc:postgresql://db/app?user=app&password=#&ssl=true'],
  ['JDBC_URL', 'jdbc:sqlserver://db;user=app;password=#;encrypt=true'],
  ['ODBC', 'Server=db;Uid=app;Pwd=#;'],
  ['DSN', 'host=db password=# user=app'],
  ['DSN', "host=db password='#' user=app"],
  ['HOOK', 'https://example.test/a?access_token=#&b=1'],
  ['HOOK', 'https://example.test/a?key=#'],
  ['CONFIG', '{"user":"app","apiKey":"#"}'],
  ['CONFIG', '{"db":{"password_prod":"#"}}'],
  ['JAVA_OPTS', '-Xmx1g -Ddb.password=# -server'],
])('the secret of %s=%s is masked, and nothing around it', (name, template) => {
  const value = template.replace('#', 'made-up-5e1f');
  vi.stubEnv(name, value);
  const masked = known.maskKnownSecrets(`${value} or made-up-5e1f`);
  expect(masked.replaceAll(/\$\{\w+\}/g, '#')).toBe(`${template} or #`);
});

test('a password in a URL is also masked after the store has decoded it', () => {
  vi.stubEnv('DB', 'pg://db/app?password=made%40up-1');
  expect(known.maskKnownSecrets('made@up-1')).toBe(variable('DB_PASSWORD'));
});

test.each([
  ['TOKENIZER', 'word-piece-v2'],
  ['MAX_TOKENS', '10000'],
  ['TOKEN_BUCKET_RATE', '5000'],
  ['TOKEN_URL', 'https://example.test/oauth'],
  ['PASSWORD_FILE', '/run/secrets/db'],
  ['PASSWORD_MIN_LENGTH', '1000'],
  ['KEY_DISTRIBUTION', 'zipfian'],
  ['KEY_PREFIX', 'accounts-v2'],
  ['BYPASS_CACHE', 'always'],
  ['QUERY', 'https://example.test/?key=name&token_type=bearer-v2&max_tokens=10000'],
  ['COMMIT_MESSAGE', 'check the fencing token: leader first'],
])('%s=%s is no secret', (name, value) => {
  vi.stubEnv(name, value);
  expect(known.maskKnownSecrets(value)).toBe(value);
});
