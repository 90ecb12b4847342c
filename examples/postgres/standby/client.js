import pg from 'pg';

const READ = 'SELECT value FROM registers WHERE key = $1';
const WRITE = 'INSERT INTO registers VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2';

export async function setup(bouncer) {
  await ask(
    bouncer,
    'primary',
    'CREATE TABLE IF NOT EXISTS registers (key text PRIMARY KEY, value int)',
  );
}

/** Writes go to the primary, and reads to the standby. PgBouncer has a database for each. */
export async function connect(bouncer) {
  const primary = await open(bouncer, 'primary');
  const standby = await open(bouncer, 'standby');
  return {
    read: async (key) => (await standby.query(READ, [key])).rows[0]?.value ?? null,
    write: (key, value) => primary.query(WRITE, [key, value]),
    close: () => Promise.all([primary.end(), standby.end()]),
  };
}

/** Only the two servers are asked, because PgBouncer has no disk. */
export async function leads(server) {
  const { rows } = await ask(server, 'postgres', 'SELECT pg_is_in_recovery() AS follows');
  return !rows[0].follows;
}

async function ask(node, database, query) {
  const db = await open(node, database);
  return await db.query(query).finally(() => db.end());
}

async function open({ host, port }, database) {
  const db = new pg.Client({ host, port, user: 'postgres', database });
  // The next query reports a broken connection.
  db.on('error', () => {});
  await db.connect();
  return db;
}
