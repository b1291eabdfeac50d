# docker build -f scripts/Dockerfile -t blockchain .
FROM mcr.microsoft.com/dotnet/sdk:10.0 AS build
WORKDIR /source
COPY . .
RUN dotnet publish src/Blockchain.Cli -c Release --use-current-runtime -p:Precompile=true -o /app

FROM mcr.microsoft.com/dotnet/aspnet:10.0
COPY --from=build /app /app
ENV BLOCKCHAIN_DATA=/data
# Npgsql tries GSS encryption first, and this image has no Kerberos library.
ENV PGGSSENCMODE=disable
RUN mkdir /data && chown $APP_UID /data
USER $APP_UID
VOLUME /data
ENTRYPOINT ["dotnet", "/app/blockchain.dll"]
