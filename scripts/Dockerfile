# docker build -f scripts/Dockerfile -t blockchain .
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /source
COPY . .
RUN scripts/release

FROM mcr.microsoft.com/dotnet/runtime-deps:11.0
COPY --from=build /source/artifacts/native /app
ENV BLOCKCHAIN_DATA=/data PATH=/app:$PATH
# Npgsql tries GSS encryption first, and this image has no Kerberos library.
ENV PGGSSENCMODE=disable
RUN mkdir /data && chown $APP_UID /data
USER $APP_UID
VOLUME /data
ENTRYPOINT ["/app/blockchain"]
