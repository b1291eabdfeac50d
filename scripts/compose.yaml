# Two banks on one ledger in PostgreSQL, which has a synchronous copy, and three clients. To start them:
#   export PGPASSWORD=...                       # a password that you choose; keep it
#   docker compose -f scripts/compose.yaml up --build -d
# The prompt of a client:
#   docker compose -f scripts/compose.yaml run --rm --use-aliases client-4
# When database-1 is gone for good, its copy takes its place by hand; Patroni does it by itself:
#   docker compose -f scripts/compose.yaml exec -u postgres database-2 pg_ctl promote
services:
  database-1:
    image: postgres:17
    environment: { POSTGRES_USER: bank, POSTGRES_DB: ledger, POSTGRES_PASSWORD: "${PGPASSWORD:-}" }
    # Lets the copy in. What is in that folder runs once, when the database is made.
    entrypoint:
      - sh
      - -c
      - |
        echo 'echo host replication bank all scram-sha-256 >> "$$PGDATA/pg_hba.conf"' > /docker-entrypoint-initdb.d/1.sh
        exec docker-entrypoint.sh postgres
    volumes: [database-1:/var/lib/postgresql/data]

  database-2:
    image: postgres:17
    user: postgres
    environment: [PGPASSWORD, PGCONNECT_TIMEOUT=5]
    # Makes the copy the first time. From then on each commit waits for it.
    entrypoint:
      - sh
      - -c
      - |
        chmod 700 "$$PGDATA"
        until [ -s "$$PGDATA/PG_VERSION" ] || pg_basebackup -h database-1 -U bank -D "$$PGDATA" -R; do sleep 1; done
        psql -h database-1 -U bank ledger -c "ALTER SYSTEM SET synchronous_standby_names = '*'" -c "SELECT pg_reload_conf()"
        exec postgres
    volumes: [database-2:/var/lib/postgresql/data]

  # Both have the name "bank", and the same key and invitation in their common folder.
  bank-2: &bank
    image: blockchain
    pull_policy: never
    command:
      - bank
      - --store=Host=database-1,database-2;Database=ledger;Username=bank
      - --listen=0.0.0.0:8000
      - --allow-remote
      - --advertise=bank
    environment: [PGPASSWORD]
    networks: { default: { aliases: [bank] } }
    volumes: [bank:/data]
    stop_grace_period: 30s
    restart: on-failure

  # The only service that builds the image: two parallel builds of one tag can fail.
  bank-1:
    <<: *bank
    build: { context: .., dockerfile: scripts/Dockerfile }

  # Waits for the invitation and copies it to a volume for the clients, which must not see the bank's key.
  invitation:
    image: blockchain
    pull_policy: never
    depends_on: [bank-1]
    entrypoint:
      - sh
      - -c
      - |
        for second in $$(seq 120); do
          [ -s /bank/bank/invitation ] && exec cp /bank/bank/invitation /data/invitation
          sleep 1
        done
        echo "No bank has started within two minutes. See the logs of bank-1 and database-1." >&2
        exit 1
    volumes: ["bank:/bank:ro", invitation:/data]

  client-1: &client
    image: blockchain
    pull_policy: never
    command: client --name client-1 --listen 0.0.0.0:8100 --advertise client-1 --allow-remote --stay
    environment: [BLOCKCHAIN__CLIENT__INVITATION=/shared/invitation]
    depends_on: { invitation: { condition: service_completed_successfully } }
    volumes: [client-1:/data, "invitation:/shared:ro"]
    stop_grace_period: 30s
    restart: on-failure

  client-2:
    <<: *client
    command: client --name client-2 --listen 0.0.0.0:8100 --advertise client-2 --allow-remote --stay
    volumes: [client-2:/data, "invitation:/shared:ro"]

  client-3:
    <<: *client
    command: client --name client-3 --listen 0.0.0.0:8100 --advertise client-3 --allow-remote --stay
    volumes: [client-3:/data, "invitation:/shared:ro"]

  client-4:
    <<: *client
    profiles: [prompt]
    command: client --name client-4 --listen 0.0.0.0:8100 --advertise client-4 --allow-remote
    volumes: [client-4:/data, "invitation:/shared:ro"]
    restart: "no"
    stdin_open: true
    tty: true

volumes:
  database-1: {}
  database-2: {}
  bank: {}
  invitation: {}
  client-1: {}
  client-2: {}
  client-3: {}
  client-4: {}
