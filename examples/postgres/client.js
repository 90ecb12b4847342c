import pg from 'pg';

const READ = 'SELECT elements FROM lists WHERE key = $1';
const APPEND = `INSERT INTO lists VALUES ($1, ARRAY[$2::int])
  ON CONFLICT (key) DO UPDATE SET elements = lists.elements || $2::int`;
/**
 * A serialization failure and a deadlock. After any other error, the transaction may have
 * committed.
 */
const ROLLED_BACK = ['40001', '40P01'];

export async function setup(node) {
  const db = await open(node);
  await db
    .query('CREATE TABLE IF NOT EXISTS lists (key text PRIMARY KEY, elements int[])')
    .finally(() => db.end());
}

export async function connect(node) {
  const db = await open(node);
  return {
    async transact(operations) {
      try {
        await db.query(`BEGIN ISOLATION LEVEL ${node.settings.isolation.replace('-', ' ')}`);
        const done = [];
        for await (const [f, key, value] of operations) {
          const { rows } = await (f === 'r'
            ? db.query(READ, [key])
            : db.query(APPEND, [key, value]));
          done.push([f, key, f === 'r' ? (rows[0]?.elements ?? []) : value]);
        }
        await db.query('COMMIT');
        return done;
      } catch (error) {
        if (!ROLLED_BACK.includes(error.code)) throw error;
        await db.query('ROLLBACK');
        throw Object.assign(error, { definite: true });
      }
    },
    close: () => db.end(),
  };
}

/** What PostgreSQL does by itself every few minutes. Seeds mix it with the other faults. */
export const faults = {
  checkpoint: watch('CHECKPOINT', 'SELECT checkpoint_lsn FROM pg_control_checkpoint()'),
  vacuum: watch('VACUUM lists', "SELECT pg_stat_get_vacuum_count('lists'::regclass)"),
};

/** A fault that runs a command. It had an effect if the answer to a query has changed. */
function watch(command, query) {
  return {
    async inject(node) {
      const before = await ask(node, query);
      await ask(node, command);
      return before;
    },
    effect: async (node, before) => (await ask(node, query)) !== before,
  };
}

async function ask(node, query) {
  const db = await open(node);
  return JSON.stringify((await db.query(query).finally(() => db.end())).rows);
}

async function open({ host, port }) {
  const db = new pg.Client({ host, port, user: 'postgres', database: 'postgres' });
  // The next query reports a broken connection.
  db.on('error', () => {});
  await db.connect();
  return db;
}
